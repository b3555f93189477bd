"""API routes for sign-ups."""
