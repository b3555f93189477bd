"""The list of registers, and the page of each."""
