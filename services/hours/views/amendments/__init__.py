"""Read models of back-entries and correction requests."""
