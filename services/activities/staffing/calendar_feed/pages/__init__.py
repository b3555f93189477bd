"""Pages for the calendar feed."""
