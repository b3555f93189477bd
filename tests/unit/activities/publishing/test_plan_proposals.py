"""A title proposes the one plan item that it clearly fits."""

import pytest

from services.activities.core.publishing.domain.plan_proposals import best_match, propose_item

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


TEXTS = {
    "学习宣传党的创新理论": "举办“渔嫂学堂”4场。",
    "服务企业女职工": "开展“送法进车间”3场，新建企业妇女之家2个。",
    "守护美丽海岸": "组织净滩行动2次。",
    "做强“渔嫂”志愿服务队": "新成立服务队1支，全年志愿服务活动不少于500小时。",
    "培育“澄江绣娘”": "举办刺绣、月嫂等技能培训3期，培训妇女120人次。",
    "助销农特产品": "举办巾帼好物集市2场。",
    "加大维权力度": "开展法治宣传4场，坚持律师每周值班，妥善办理妇女求助。",
    "建强搬迁社区阵地": "新建儿童之家2个。",
}


@pytest.mark.parametrize(
    ("title", "item"),
    [
        ("渔嫂学堂第一课", "学习宣传党的创新理论"),
        ("“送法进车间”", "服务企业女职工"),
        ("世界海洋日净滩行动", "守护美丽海岸"),
        ("刺绣技能培训班", "培育“澄江绣娘”"),
        ("巾帼好物年货集市", "助销农特产品"),
        ("丰收节巾帼好物集市", "助销农特产品"),
        ("法治宣传进搬迁社区", "加大维权力度"),
        ("搬迁社区普法", None),  # it fits two items about equally
        ("志愿服务活动", None),
        ("高考爱心送水", None),
    ],
)
def test_a_title_proposes_the_item_whose_text_names_it(title, item):
    titles = [*TEXTS]
    texts = [f"{name}。{text}" for name, text in TEXTS.items()]
    assert best_match(title, titles, texts) == (titles.index(item) if item else None)


def test_a_class_proposes_the_only_item_that_plans_training():
    items = [
        {"title": title, "imported_text": text, "organisation_id": "town"}
        for title, text in TEXTS.items()
    ]
    item, source = propose_item("茶艺师班", "", "class", "/town/", items)
    assert (item["title"], source) == ("培育“澄江绣娘”", "nature")
    assert propose_item("茶艺师班", "", "service", "/town/", items) is None
