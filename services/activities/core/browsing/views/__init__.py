"""Read models for the public pages."""
