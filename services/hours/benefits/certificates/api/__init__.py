"""API routes for certificates and their signatories."""
