"""Read models for rewards, annual statistics and the record export."""
