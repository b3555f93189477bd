"""Pass a departing cadre's desk seats, plan items, venues and reminders to her successor."""
