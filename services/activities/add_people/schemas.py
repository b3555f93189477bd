"""The limit on the people added at once, for the pages and the API."""

MAX_PEOPLE = 200
