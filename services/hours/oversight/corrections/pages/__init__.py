"""Pages for back-entries, correction requests and single hour entries."""
