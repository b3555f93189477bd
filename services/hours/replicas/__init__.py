"""Volunteers, organisations, teams and activities, as the other services publish them.

A *replica* is this service's local copy of another service's record, updated from its events.
"""
