"""The volunteers service's share of Today: its tasks."""
