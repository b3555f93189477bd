"""API routes and schemas for attendance."""
