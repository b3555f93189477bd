"""Draw PDF documents and their tables, with an embedded Chinese font."""
