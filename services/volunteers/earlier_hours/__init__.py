"""Import hours that volunteers served before Kindhours, with a second person's approval."""
