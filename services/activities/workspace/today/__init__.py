"""The activities service's share of Today: tasks, the shifts on now and those short of people."""
