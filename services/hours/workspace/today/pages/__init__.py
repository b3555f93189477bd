"""The tasks of the hours queues, and the pages that list them."""
