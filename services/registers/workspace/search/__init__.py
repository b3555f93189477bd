"""The office search for numbered cases, plan items, projects, venues, awards and committees."""
