"""Use cases for attendance."""
