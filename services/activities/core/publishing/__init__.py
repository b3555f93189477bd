"""Draft, publish, edit, repeat weekly and cancel activities, and link them to the work plan."""
