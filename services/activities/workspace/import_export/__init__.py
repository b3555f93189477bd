"""Import activities from a spreadsheet, and export them for another installation."""
