"""The rows of a past shift, the changes that a correction makes to them, and its refusals."""
