"""The organisation tree and district codes."""
