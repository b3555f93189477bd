"""A volunteer's hours at a glance and entry by entry, for the volunteer and for coordinators."""
