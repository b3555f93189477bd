"""A title proposes the one plan item that it clearly fits."""

import pytest

from services.activities.publishing.domain.plan_proposals import best_match

PLAN = [
    "用好妇女儿童之家",
    "壮大巾帼志愿队伍",
    "促进就业创业",
    "抓好技能培训",
    "加强普法维权",
    "关爱困难妇女儿童",
    "做好消防工作",
    "Reading club for mothers",
]


@pytest.mark.parametrize(
    ("title", "item"),
    [
        ("儿童之家值班", "用好妇女儿童之家"),
        ("女性专场招聘会", "促进就业创业"),
        ("妇女之家家政培训班", "抓好技能培训"),
        ("“三八”反家暴宣传", "加强普法维权"),
        ("“六一”关爱活动", "关爱困难妇女儿童"),
        ("妇女维权接待值班", "加强普法维权"),
        ("值班", None),  # the default category of a duty
        ("消防演练", "做好消防工作"),
        ("Spring reading club", "Reading club for mothers"),
        ("巾帼志愿服务活动", None),
        ("关爱老人", None),
        ("普法培训", None),  # it fits two items equally
        ("", None),
    ],
)
def test_a_title_proposes_its_item(title, item):
    assert best_match(title, PLAN) == (PLAN.index(item) if item else None)
