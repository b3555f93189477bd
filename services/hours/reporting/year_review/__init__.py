"""A volunteer's year in review: her own totals, and a card that she may choose to share."""
