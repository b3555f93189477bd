"""Pages for teams, their members and their leaders."""
