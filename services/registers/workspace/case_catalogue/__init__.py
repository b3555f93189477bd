"""The list of this service's case types, with their indexes, queries, upkeep and retention."""
