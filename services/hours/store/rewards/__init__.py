"""Storage for rewards, honours, training records and evaluations."""
