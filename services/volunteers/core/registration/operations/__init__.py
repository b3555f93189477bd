"""Register volunteers, and the columns in which a spreadsheet describes one."""
