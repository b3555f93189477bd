"""The volunteers' shop, and the office's offers and collection counter."""
