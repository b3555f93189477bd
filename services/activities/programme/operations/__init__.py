"""Use cases for stored activities."""
