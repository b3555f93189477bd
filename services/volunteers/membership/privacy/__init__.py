"""Personal data: downloads, account deletion and recorded deaths."""
