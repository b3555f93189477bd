"""Apply changes of a volunteer's profile to their sign-ups: new details, suspension and merges.

In a merge, the *holder* is the profile that is kept. A *part* is the sign-up that one profile would
have alone, and its *origin* is that profile's id.
"""
