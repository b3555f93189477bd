"""The office search for numbered cases, plan items, projects, venues and award rounds."""
