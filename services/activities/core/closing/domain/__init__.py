"""Rules for ending and closing an activity."""
