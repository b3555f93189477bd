"""The office's records: projects, venues, committees, awards and its own registers."""
