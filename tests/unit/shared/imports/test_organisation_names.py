"""Finding organisations by the names that offices use for their places."""

from typing import Any

import pytest

from shared.imports.organisations import (
    OrganisationNames,
    OrganisationNotListed,
    OrganisationUnclear,
)
from shared.imports.place_names import place_in_title

_TREE = {
    "/county/": "柯桥区妇联",
    "/county/keqiao/": "柯桥街道妇联",
    "/county/keqiao/qinghe/": "青禾村妇女联合会",
    "/county/keqiao/peace/": "和平村妇联",
    "/county/keqiao/closed/": "东湖村妇联",
    "/county/east/": "东湖镇妇联",
    "/county/east/east-peace/": "东湖镇和平村妇联",
    "/county/east/exact/": "南山村",
    "/county/east/longer/": "南山村妇联",
}


def county() -> OrganisationNames[dict[str, Any]]:
    nodes = [
        {"_id": path.split("/")[-2], "name": name, "path": path, "code": None}
        | {"status": "closed" if "closed" in path else "active"}
        for path, name in _TREE.items()
    ]
    return OrganisationNames(nodes, "county")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        *(
            (text, "qinghe")
            for text in ("青禾村", "青禾", "青禾村委会", "青禾村妇联", "青禾村村委会")
        ),
        *((text, "qinghe") for text in ("柯桥街道青禾村", "柯桥区柯桥街道青禾村", "柯桥街道/青禾")),
        ("柯桥街道和平村", "peace"),
        ("东湖镇和平村", "east-peace"),
        ("南山村", "exact"),
    ],
)
def test_an_everyday_name_finds_its_organisation(text: str, expected: str) -> None:
    assert county().find(text)["_id"] == expected


@pytest.mark.parametrize("text", ["和平村", "柯桥", "东湖"])
def test_a_name_of_several_places_is_not_guessed_even_if_one_is_closed(text: str) -> None:
    with pytest.raises(OrganisationUnclear):
        county().find(text)


@pytest.mark.parametrize("text", ["东湖镇青禾村", "青禾社区", "新青禾村", "东湖村"])
def test_a_similar_name_or_a_closed_place_finds_nothing(text: str) -> None:
    with pytest.raises(OrganisationNotListed):
        county().find(text)


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("浙江省绍兴市柯桥区柯桥街道青禾村3组18号", ["qinghe"]),
        ("青禾村（租住）", ["qinghe"]),
        ("青禾二组", ["qinghe"]),
        ("东湖镇和平村5号", ["east-peace"]),
        ("和平村5号", ["east-peace", "peace"]),
        ("青禾村、东湖村", ["closed", "qinghe"]),
        *((text, []) for text in ("东湖镇青禾村3组", "新青禾村1组", "青禾路8号", "青禾村第一网格")),
    ],
)
def test_an_address_lies_in_the_villages_that_it_names(address: str, expected: list[str]) -> None:
    assert sorted(node["_id"] for node in county().find_villages(address)) == expected


@pytest.mark.parametrize("text", ["青禾", "清禾村3组", "青禾村3组"])
def test_a_village_is_offered_before_its_town(text: str) -> None:
    tree = {"/town/": "青禾镇妇联", "/town/village/": "青禾村妇联"}
    nodes = [
        {"_id": path.split("/")[-2], "name": name, "path": path, "code": None, "status": "active"}
        for path, name in tree.items()
    ]
    with pytest.raises((OrganisationNotListed, OrganisationUnclear)) as refusal:
        OrganisationNames(nodes, "town").find(text)
    assert refusal.value.questions[0].options[0].zh.startswith("青禾村妇联")


def test_only_a_title_that_is_a_place_names_one() -> None:
    places = ["一、青禾村", "（二）青禾村（12人）", "青禾村："]
    others = [
        "青禾村志愿者花名册",
        "2026年志愿者名单 青禾村",
        "一组",
        "Sheet1",
        "全镇",
        "巾帼服务队",
    ]
    assert [place_in_title(title) for title in places] == ["青禾村"] * 3
    assert [place_in_title(title) for title in others] == [None] * 6


@pytest.mark.parametrize("link", [{"successor_id": "hill"}, {"merger": {"successor_id": "hill"}}])
def test_a_merged_villages_name_offers_its_final_successor_first(link: dict[str, Any]) -> None:
    tree: dict[str, dict[str, Any]] = {
        "/town/": {"name": "白鹭镇妇联"},
        "/town/east/": {"name": "石门村妇联"},
        "/town/south/": {"name": "南塘村妇联"},
        "/town/south/hill/": {"name": "山下村妇联", "status": "closed", "successor_id": "south"},
        "/town/south/hill/bridge/": {"name": "石桥村妇联", "status": "closed", **link},
    }
    nodes = [
        {"_id": path.split("/")[-2], "path": path, "code": None, "status": "active"} | node
        for path, node in tree.items()
    ]

    with pytest.raises(OrganisationNotListed) as refused:
        OrganisationNames(nodes, "town").find("石桥村")

    [question] = refused.value.questions
    assert question.options[0].en == "南塘村妇联 · merged into it"
