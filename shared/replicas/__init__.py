"""Each service's local copies of people, organisations, teams and site settings.

A *replica* is such a copy of another service's record, updated from its events.
"""
