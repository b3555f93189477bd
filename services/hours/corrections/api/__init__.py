"""API routes and schemas for back-entries, correction requests and reversals."""
