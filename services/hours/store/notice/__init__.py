"""Storage for public notices, deadline reminders and the working-day calendar."""
