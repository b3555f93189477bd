"""Reminders of unscheduled plan items, approaching deadlines and unused venues."""
