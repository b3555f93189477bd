"""The overview page, and the figures that other pages embed."""
