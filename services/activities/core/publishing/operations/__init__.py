"""Use cases for publishing activities."""
