"""Suggest people for a shift, invite them and record their replies."""
