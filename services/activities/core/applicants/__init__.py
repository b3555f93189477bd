"""The organiser's page for one activity: its shifts, the people signed up, and decisions."""
