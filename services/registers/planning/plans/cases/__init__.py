"""Plan items, and the commands that write them and a plan's text."""
