"""The names of co-hosts, as people type them."""

import pytest

from services.activities.core.programme.domain.co_hosts import read_co_hosts


@pytest.mark.parametrize(
    ("typed", "names"),
    [
        (
            "司法所、卫生院，团委,工会；派出所;小学",
            ["司法所", "卫生院", "团委", "工会", "派出所", "小学"],
        ),
        ("司法所、卫生院\r\n团委；\n\n工会。", ["司法所", "卫生院", "团委", "工会"]),
        ("区卫生和健康局、和平村", ["区卫生和健康局", "和平村"]),
        ("和平村（一组、二组）、社工站(东区,西区)", ["和平村（一组、二组）", "社工站(东区,西区)"]),
        ("团委、 团委 、", ["团委"]),
        ("无", []),
    ],
)
def test_a_typed_list_gives_each_name_once(typed, names):
    assert read_co_hosts([typed]) == names
