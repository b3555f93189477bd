"""Storage for back-entries, correction requests and their proof files."""
