"""Use cases for offline roll call."""
