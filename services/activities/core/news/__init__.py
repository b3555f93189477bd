"""News items and pictures on the home page, and the office pages that manage them.

A *slot* is where a picture appears: the home page banner, or the cards of one kind of activity.
"""
