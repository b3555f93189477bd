"""Issue a print, and read it again."""
