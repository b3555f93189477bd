"""Generate the event documentation, and check the code and tests that the manual cites."""
