"""The correction form, which an activity's page and a duty's month include."""
