"""Use cases for profile changes."""
