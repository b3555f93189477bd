"""The guided tour: an activity starts, and a volunteer signs up, checks in and earns hours."""
