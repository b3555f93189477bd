"""Apply changes of a volunteer's profile to their sign-ups: new details, suspension and merges.

In a merge, a *part* is the sign-up that one profile would have alone. shared/replicas/merges.py
explains holders and origins.
"""
