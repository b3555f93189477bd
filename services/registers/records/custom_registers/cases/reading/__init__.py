"""Read an office's own sheet for a register, or as a new one. Nothing here reads records."""
