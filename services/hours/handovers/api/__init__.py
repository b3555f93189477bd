"""API routes and schemas for templates and hand-overs."""
