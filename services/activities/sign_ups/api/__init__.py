"""API routes and schemas for sign-ups."""
