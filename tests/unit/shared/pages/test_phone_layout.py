"""What the table and filter components prepare for a narrow screen."""

from markupsafe import Markup

from shared.pages.markup import split_search_fields
from shared.pages.tables import as_columns, cell_attributes, stacked_classes


def test_labels_get_room_for_the_longest_except_the_title():
    assert stacked_classes(as_columns(["A long title column", "困难类型"])).endswith("short")
    assert stacked_classes(as_columns(["Name", "Organisation"])).endswith("medium")
    assert stacked_classes(as_columns(["姓名", "工作单位及职务"])) == "stacked"


def test_only_the_status_cell_is_marked():
    cell = cell_attributes(as_columns(["Due", "Status"]))
    assert ["data-status" in cell() for _ in range(2)] == [False, True]


def test_search_fields_are_separated_from_the_chips():
    filters = Markup('<a>A</a><div class="search-field">\n<input></div><div>B</div>')
    assert split_search_fields(filters) == (
        '<div class="search-field">\n<input></div>',
        "<a>A</a><div>B</div>",
    )
