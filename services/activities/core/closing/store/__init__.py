"""Database access for closing an activity."""
