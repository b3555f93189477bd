"""Use cases of the hours service that change data."""
