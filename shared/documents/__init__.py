"""Official papers: their tables, their titles and the writer of Word files."""
