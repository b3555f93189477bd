"""Apply changes of a volunteer's profile to their sign-ups: new details, suspension and merges."""
