"""What the table and filter components prepare for a narrow screen."""

from markupsafe import Markup

from shared.pages.markup import split_search_fields
from shared.pages.tables import as_columns, cell_attributes


def test_a_value_loses_its_label_only_if_it_speaks_for_itself():
    cell = cell_attributes(as_columns(["组织", "困难类型", "上级组织", "到场次数", "新时长"]))
    assert ["data-plain" in cell() for _ in range(5)] == [True, True, False, False, False]


def test_only_the_status_cell_is_marked():
    cell = cell_attributes(as_columns(["Due", "Status"]))
    assert ["data-status" in cell() for _ in range(2)] == [False, True]


def test_hours_are_marked_to_stand_beside_the_title():
    cell = cell_attributes(as_columns(["时长", "新时长", "Total hours"]))
    assert ["data-amount" in cell() for _ in range(3)] == [True, False, True]


def test_a_minor_cell_keeps_its_label():
    cell = cell_attributes(as_columns(["队长"]))
    assert [cell(is_minor=True), cell()] == [' data-label="队长" data-minor', ' data-label="队长"']


def test_search_fields_are_separated_from_the_chips():
    filters = Markup('<a>A</a><div class="search-field">\n<input></div><div>B</div>')
    assert split_search_fields(filters) == (
        '<div class="search-field">\n<input></div>',
        "<a>A</a><div>B</div>",
    )
