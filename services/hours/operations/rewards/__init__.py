"""Use cases for rewards, training records and the record export."""
