"""The inbox and notification settings pages."""
