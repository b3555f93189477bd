"""Use cases of the day's page."""
