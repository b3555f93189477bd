"""A service's worker process and its periodic jobs."""
