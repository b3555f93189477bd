"""Storage, usage counts and rotation of the installation's keys."""
