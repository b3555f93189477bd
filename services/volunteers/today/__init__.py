"""This service's share of Today: its tasks and its steps of the first-day checklist."""
