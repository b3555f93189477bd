"""Messages from an organiser to the people signed up for an activity."""
