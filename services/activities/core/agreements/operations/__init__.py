"""Use cases for service agreements."""
