"""Data downloads, account deletion and recorded deaths."""
