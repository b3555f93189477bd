"""The data that import jobs store besides their rows: reviews, and choices for later files."""
