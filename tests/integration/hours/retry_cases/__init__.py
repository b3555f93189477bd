"""A valid call of each command; test_retries.py sends each one twice."""
