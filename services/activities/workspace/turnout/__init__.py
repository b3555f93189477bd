"""Turnout: the overview's fill rate and no-shows, and the places filled this week for Today.

Places are needed and filled as on the schedule. Only shifts that were open for sign-up count, not
those of logged or imported past activities. See also shared/office/overview.
"""
