"""The hours service's tasks, for Today and the To review list, and the first-day checklist."""
