"""The public pages: home page, search, monthly calendar and an activity's details."""
