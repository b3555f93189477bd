"""Example data for the first ``make run``: a small county with three months of history."""
