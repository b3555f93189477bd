"""The API of work plans and their items."""
