"""An organiser adds a list of people to a shift, registering those who are new by name."""
