"""The recipients of a commendation or of star certificates, and their papers."""
