"""The content of a poster, and its layout."""
