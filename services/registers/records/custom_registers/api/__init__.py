"""The routes at /api/v1/custom-registers, and those of a register's imports."""
