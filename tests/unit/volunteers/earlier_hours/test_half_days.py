"""Numbers of half-days become hours only by a length that the file or the uploader gives."""

import pytest

from shared.imports.choices import Choices
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.files import read


def csv(table):
    return table.replace("|", "\n").encode()


@pytest.mark.parametrize("typed", ["4", "4小时", "240分钟"])
@pytest.mark.parametrize(
    "table",
    [
        "姓名,年份,服务时长（半天）|王兰,2019,3",
        "姓名,年份,服务时长（半天数）|王兰,2019,3",
        "姓名,年份,服务时间（个半天）|王兰,2019,3",
        "2019年服务时长（半天数）|姓名,1月,2月|王兰,1.5,1.5",
        "2019年服务时长|单位：半天|姓名,1月,2月,合计|王兰,1,2,3",
    ],
)
def test_one_typed_length_converts_all_columns(table, typed):
    result = read(csv(table), lambda question: Choices.of(question.typed, typed))
    assert (result.hours(4), result.asked) == ({"2019": 12}, 1)


@pytest.mark.parametrize("typed", ["0", "很久"])
def test_an_unreadable_length_is_asked_for_again(typed):
    table = csv("姓名,年份,服务时长（半天）|王兰,2019,3")
    with pytest.raises(Invalid) as refused:
        read(table, mapping={"answers": {"length of 半天": typed}})
    assert [question.typed for question in refused.value.questions] == [
        ("answers", "length of 半天")
    ]


def test_only_a_note_about_half_days_gives_their_length():
    table = "姓名,年份,半天数|王兰,2019,3|注：每{}小时计"
    assert read(csv(table.format("半天按4"))).hours() == {"2019": 12}
    with pytest.raises(Invalid, match=r"服务时长|Hours"):
        read(csv(table.format("天按8")))
