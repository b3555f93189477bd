"""The activities service: activities, shifts, sign-ups, attendance and rosters.

README.md lists its features.
"""
