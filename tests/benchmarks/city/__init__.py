"""A city of ten counties: its builder, its pages, and one county beside another's bulk work."""
