"""A list of people is passed on to the import of hours only if it has hours."""

import pytest

from services.volunteers.imports.earlier_hours.operations.reading.interpret import lists_hours
from tests.unit.shared.imports.likely_answers_helpers import HOURS, first_round


@pytest.mark.parametrize(
    ("table", "has_hours"),
    [
        ("姓名,是否党员|王兰,是|李梅,否", False),
        ("姓名,是否参加过培训|王兰,是|李梅,否", False),
        ("姓名,是否党员,服务时长|王兰,是,2|李梅,否,3", True),
        ("姓名,敬老探访(2小时),清河(3小时)|王兰,√,√|李梅,,√", True),
        ("姓名,1月,2月|王兰,2,3|李梅,1,", True),
    ],
)
def test_answers_of_yes_or_no_are_no_hours(table, has_hours):
    [layout] = first_round(HOURS, table)[0].layouts
    assert lists_hours(layout) == has_hours
