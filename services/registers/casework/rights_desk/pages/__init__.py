"""The desk's pages, and the public page for asking for help."""
