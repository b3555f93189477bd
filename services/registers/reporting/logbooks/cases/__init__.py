"""The columns of each register, and how its rows are read from cases and figures."""
