"""The office search for people, teams and organisations, and the person picker's list."""
