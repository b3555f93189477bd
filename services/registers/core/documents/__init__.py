"""Tables and official papers as Word files, Excel files and printable pages."""
