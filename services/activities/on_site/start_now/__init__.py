"""An activity that starts at once, with people who were recruited elsewhere."""
