"""Pages for closing an activity."""
