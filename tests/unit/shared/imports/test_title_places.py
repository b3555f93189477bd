"""A title places a list in a village only if it names that village, and no other."""

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.organisations import OrganisationNames
from tests.unit.shared.imports.defaults_helpers import TREE
from tests.unit.shared.imports.likely_answers_helpers import FOR_REVIEW, PEOPLE
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv

NEW_VILLAGE = {"_id": "c", "path": "/t/c/", "name": "新青禾村", "code": None, "status": "active"}


def read(title, choices=None, tree=(*TREE, NEW_VILLAGE), root_id="t"):
    return extract_table(
        PEOPLE[0],
        add_choices(None, choices or Choices()),
        ("a", csv(f"{title}|姓名,性别|王兰,女|李梅,女")),
        interpret=PEOPLE[1],
        places=OrganisationNames(tree, root_id),
        has_default_organisation=True,
        **FOR_REVIEW,
    )


@pytest.mark.parametrize(
    "title",
    [
        "青禾村巾帼志愿者名单",
        "青山镇青禾村志愿者名单",
        "青山青禾村志愿者名单",
        "接龙 青禾村志愿者报名",
        "2025年度青禾村村民志愿者名单",
        "关于青禾村乡村振兴志愿者的名单",
        "附件1：青禾村创建文明村志愿者名单",
    ],
)
def test_a_title_with_one_known_village_places_the_list(title):
    table = read(title)
    assert not table.problem
    assert table.layouts[0].accepted_organisation_id == "a"


@pytest.mark.parametrize(
    "title",
    [
        "东青禾村巾帼志愿者名单",
        "青山镇上青禾村志愿者名单",
        "青禾村、大岙村志愿者名单",
        "大岙村和青禾村志愿者名单",
        "大岙、青禾村志愿者名单",
        "青禾村及望江社区志愿者名单",
        "青禾村等三个村志愿者名单",
        "新青禾村、青禾村志愿者名单",
        "红星、青禾两村志愿者名单",
        "大岙、青禾两村志愿者名单",
        "青禾村和红星志愿者名单",
        "青禾志愿者名单",
    ],
)
def test_a_longer_name_or_a_second_village_is_asked_about(title):
    (question,) = read(title).problem.questions
    assert question.options[0].zh == "青山镇"
    village = next(option for option in question.options if option.zh == "青禾村妇联")
    assert read(title, village.choices).layouts[0].accepted_organisation_id == "a"
    assert not read(title, question.options[0].choices).layouts[0].accepted_organisation_id


def test_a_village_is_told_that_the_title_may_name_another():
    table = read("东青禾村志愿者名单", tree=TREE[1:2], root_id="a")
    assert any("没有对应到已有的村" in notice.zh for notice in table.settled)
    assert not read("青禾村志愿者名单", tree=TREE[1:2], root_id="a").settled
