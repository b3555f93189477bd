"""Pages for self-registration and for registration by a coordinator."""
