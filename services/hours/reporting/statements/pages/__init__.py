"""Statement pages, and the cards on a volunteer's record in the office."""
