"""Use cases for changing and simulating hour rules and approving extra hours."""
