"""The case types of notices and returns, and the use cases that write them."""
