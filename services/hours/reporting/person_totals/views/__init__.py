"""The table as data, as papers and as a workbook."""
