"""The office search for people, teams and organisations."""
