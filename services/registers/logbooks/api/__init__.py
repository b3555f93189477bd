"""The definition of each register, and the API that serves them."""
