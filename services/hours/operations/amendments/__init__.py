"""Use cases for submitting and reviewing back-entries and correction requests."""
