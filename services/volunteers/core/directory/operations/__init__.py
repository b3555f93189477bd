"""Search, export and message the directory, and copy the hours and passes that it shows."""
