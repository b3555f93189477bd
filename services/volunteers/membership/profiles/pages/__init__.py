"""A volunteer's own profile, and the coordinator's view of one."""
