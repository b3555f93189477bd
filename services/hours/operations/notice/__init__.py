"""Background jobs that open and finalise public notices and send deadline reminders."""
