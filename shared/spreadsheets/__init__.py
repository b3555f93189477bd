"""Read untrusted spreadsheets, and write CSV and XLSX files without formula injection."""

from shared.spreadsheets.reading import iter_sheets, read_sheets
from shared.spreadsheets.sheets import Line, Merge, NotATable, Sheet, TableTooLarge
from shared.spreadsheets.writing import fill_sheet, workbook, write_csv, write_xlsx

__all__ = ["Line", "Merge", "NotATable", "Sheet", "TableTooLarge", "iter_sheets", "read_sheets"]
__all__ += ["fill_sheet", "workbook", "write_csv", "write_xlsx"]
