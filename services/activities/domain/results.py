"""Limits on the results of an activity."""

MAX_GOODS = 20
MAX_QUANTITY = 100_000_000
