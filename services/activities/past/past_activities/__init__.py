"""Log a past activity (补录活动) or training session, or add people to a past shift."""
