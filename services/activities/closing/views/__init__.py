"""Read models for ending and closing an activity."""
