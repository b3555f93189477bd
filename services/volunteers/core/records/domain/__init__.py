"""Record types, and the names, numbers and dates in them."""
