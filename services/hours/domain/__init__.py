"""Business rules of the hours service: plain Python, whole minutes, no database access."""
