"""Replicas of volunteers, organisations, teams and activities, updated from events."""
