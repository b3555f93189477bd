"""The layouts of lists of committee members. ``..importing`` stores their rows."""
