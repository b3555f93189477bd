from xlsxwriter.utility import xl_col_to_name

from shared.spreadsheets.columns import column_index, column_name


def test_column_letters_agree_with_the_library_that_writes_workbooks():
    names = [xl_col_to_name(position) for position in range(16_384)]
    assert [column_name(position) for position in range(16_384)] == names
    assert [column_index(name) for name in names] == list(range(16_384))
