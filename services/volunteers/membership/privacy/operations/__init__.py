"""Download one's data, delete an account and record a death."""
