"""The rules for definitions and rows, and their errors."""
