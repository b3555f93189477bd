"""Rules for the tree, and pasted lists of organisations."""
