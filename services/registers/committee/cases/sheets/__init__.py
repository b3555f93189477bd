"""How offices lay out lists of committee members. ``..importing`` stores their rows."""
