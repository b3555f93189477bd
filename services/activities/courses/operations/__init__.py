"""Use cases for courses."""
