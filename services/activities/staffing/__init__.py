"""Filling shifts: standing duties, the schedule, invitations and calendars."""
