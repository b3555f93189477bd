"""Log a past activity that was never published (活动补录)."""
