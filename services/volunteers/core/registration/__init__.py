"""Real-name registration: by the volunteer, by a coordinator, or by name from an organiser."""
