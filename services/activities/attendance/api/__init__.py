"""API routes for attendance."""
