"""Run the imports, and build the export."""
