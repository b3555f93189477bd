"""People, their accounts and roles, organisations and teams."""
