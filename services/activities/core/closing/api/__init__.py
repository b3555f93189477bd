"""API routes for ending an activity and for its archive."""
