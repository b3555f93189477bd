"""API routes for a shift's day."""
