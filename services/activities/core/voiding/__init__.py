"""Void an activity that was recorded twice or never held, so that its hours no longer count."""
