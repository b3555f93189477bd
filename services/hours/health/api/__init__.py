"""API routes for the system status and its confirmations."""
