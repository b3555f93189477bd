"""Work across the other features: start pages, reminders, retention and the list of case types."""
