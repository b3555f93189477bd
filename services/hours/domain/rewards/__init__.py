"""Rules for rewards, honours, training records, evaluations and the record export."""
