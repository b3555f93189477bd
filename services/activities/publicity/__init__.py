"""Posters before an activity, and bulletins after it."""
