"""Import hours from earlier records: read the spreadsheet, approve it and reverse it."""
