"""The form for what has taken place: a new activity, or the people of a past shift."""
