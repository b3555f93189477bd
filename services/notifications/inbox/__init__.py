"""A volunteer's inbox and notification settings, and the handler that notifies a volunteer."""
