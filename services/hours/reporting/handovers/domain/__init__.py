"""Rules for a template's columns, and for what is new or corrected."""
