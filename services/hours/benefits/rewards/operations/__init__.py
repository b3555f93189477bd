"""Create and edit offers; reserve, hand over and refund them."""
