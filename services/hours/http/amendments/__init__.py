"""API routes for back-entries and correction requests."""
