"""Use cases for closing an activity."""
