"""Update or correct a profile, and link a child to a guardian."""
