"""Pages for the system status and its confirmations."""
