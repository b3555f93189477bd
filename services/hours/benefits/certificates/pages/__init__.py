"""Certificate pages for volunteers, the public and the office."""
