"""An office's bulk work, on a whole installation of any release. See measures/office.py."""
