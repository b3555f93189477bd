"""This service's share of Today: its tasks, the shifts on now and those short of people."""
