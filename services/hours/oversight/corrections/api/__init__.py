"""API routes for back-entries, correction requests and reversals."""
