"""Rules for channels, deliveries and alerts."""
