"""The guided tour's steps, and how far a visitor has come."""
