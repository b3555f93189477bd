"""Lock and destroy confidential cases when their retention period ends."""
