"""Coordinators search within their scope, and every read is logged.

``PEOPLE`` lists further volunteers as (name, phone, organisation). ``search_names`` searches as the
coordinator by default.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (林月, administrator of the whole city 试点市), "coordinator" (陈秀英, of the county
东区), "organiser" (张敏, of the town 东一镇), "volunteer" (王小芳, in the town 东一镇) and
"stranger" (a volunteer in another county). The third argument of ``call`` is the account that sends
the request. The city 试点市 has the counties 东区 and 西区. 东区 contains the town 东一镇 with its
village 东一村; 西区 contains the town 西一镇.
"""

from datetime import timedelta
from urllib.parse import quote

import pytest

from services.volunteers.store.format import FORMAT
from shared.storage.expiry import delete_expired
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.contexts import NOW

PEOPLE = (
    ("单小梅", "13500007771", "东一镇"),
    ("欧阳娜娜", "13500007772", "东一村"),
    ("Anna Maria Lee", "13500007773", "东一镇"),
    ("阿依古丽·买买提", "13500007774", "东一镇"),
    ("王小芳", "13500007775", "东一村"),
    ("Zoé Núñez-O'Hara", "13500007776", "东一镇"),
    ("单小梅", "13599990006", "西一镇"),
)


@pytest.fixture(scope="module")
def town(shared_service: VolunteersService) -> VolunteersService:
    """The shared service with more volunteers."""
    for name, phone, organisation in PEOPLE:
        assert shared_service.register(organisation, name=name, phone=phone).status_code == 201
    return shared_service


def search_names(service: VolunteersService, query: str, by: str = "coordinator") -> list[str]:
    response = service.call("GET", f"/volunteers?{query}", by)
    assert response.status_code == 200, response.get_json()
    return [item["name"] for item in response.get_json()["items"]]


@pytest.mark.parametrize(
    ("q", "names"),
    [
        ("王小", ["王小芳", "王小芳"]),
        ("小芳", ["王小芳", "王小芳"]),
        ("娜", ["欧阳娜娜"]),
        ("单", ["单小梅"]),
        ("shan", ["单小梅"]),
        ("DanXiao", ["单小梅"]),
        ("dxm", ["单小梅"]),
        ("ouyang", ["欧阳娜娜"]),
        ("ouyang nana", ["欧阳娜娜"]),
        ("maria", ["Anna Maria Lee"]),
        ("anna maria", ["Anna Maria Lee"]),
        ("ＡＹＧＬ", ["阿依古丽·买买提"]),
        ("买买提", ["阿依古丽·买买提"]),
        ("阿依古丽•买买提", ["阿依古丽·买买提"]),
        ("阿依古丽买买提", ["阿依古丽·买买提"]),
        ("nunez", ["Zoé Núñez-O'Hara"]),
        ("NÚÑEZ‑O’HARA", ["Zoé Núñez-O'Hara"]),
        (".*", []),
        ("$ne", []),
    ],
)
def test_name_is_found_by_characters_and_pinyin(
    town: VolunteersService, q: str, names: list[str]
) -> None:
    assert search_names(town, f"q={quote(q)}") == names


def test_search_by_phone_tail_number_and_status(town: VolunteersService) -> None:
    assert search_names(town, "phone_tail=7772") == ["欧阳娜娜"]
    assert search_names(town, "phone_tail=" + quote("７７７２")) == ["欧阳娜娜"]
    assert search_names(town, f"number={town.person('organiser')['number']}") == ["张敏"]
    assert search_names(town, "status=left") == []


def test_results_stay_within_the_callers_scope(town: VolunteersService) -> None:
    assert search_names(town, "phone_tail=0006") == []
    assert search_names(town, "phone_tail=0006", by="root") == ["单小梅"]
    assert search_names(town, f"organisation_id={town.organisation_id('东一村')}") == [
        "欧阳娜娜",
        "王小芳",
    ]
    assert search_names(town, f"organisation_id={town.organisation_id('西区')}") == []
    above = search_names(town, f"organisation_id={town.organisation_id('试点市')}")
    assert above == search_names(town, ""), "a wider organisation does not widen the scope"


def test_pages_sorted_by_pinyin_have_no_gaps_or_duplicates(town: VolunteersService) -> None:
    full = search_names(town, "limit=200")
    assert full[:2] == ["Anna Maria Lee", "阿依古丽·买买提"]
    seen, cursor = [], ""
    while cursor is not None:
        query = f"/volunteers?limit=2&cursor={cursor}" if cursor else "/volunteers?limit=2"
        page = town.call("GET", query, "coordinator").get_json()
        assert page["total"] == len(full)
        seen += [item["name"] for item in page["items"]]
        cursor = page["next_cursor"]
    assert seen == full


def test_pages_sorted_by_newest_list_everyone_once(town: VolunteersService) -> None:
    first = town.call("GET", "/volunteers?sort=newest&limit=4", "root").get_json()
    cursor = first["next_cursor"]
    rest = town.call("GET", f"/volunteers?sort=newest&limit=50&cursor={cursor}", "root").get_json()
    ids = [item["volunteer_id"] for item in first["items"] + rest["items"]]
    assert len(ids) == len(set(ids)) == first["total"]


def test_phones_are_masked_in_lists_and_complete_in_details(town: VolunteersService) -> None:
    (item,) = town.call("GET", "/volunteers?phone_tail=7772", "coordinator").get_json()["items"]
    assert item["phone"] == "135****7772"
    full = town.call("GET", f"/volunteers/{item['volunteer_id']}", "coordinator").get_json()
    assert full["phone"] == "+8613500007772"


def test_volunteer_sees_who_read_her_data(service: VolunteersService) -> None:
    volunteer_id = service.person("volunteer")["_id"]
    service.call("GET", f"/volunteers/{volunteer_id}", "coordinator")
    service.clock.advance(minutes=1)
    service.call("GET", "/volunteers", "root")
    assert service.call("GET", f"/volunteers/{volunteer_id}", "stranger").status_code == 403
    service.call("GET", f"/volunteers/{volunteer_id}", "volunteer")
    service.clock.advance(minutes=1)
    body = {"qualifications": ["急救员证"]}
    service.call("PATCH", f"/volunteers/{volunteer_id}", "coordinator", json=body)
    access_log = service.call("GET", "/volunteers/me/accesses", "volunteer").get_json()
    change = access_log["items"].pop(0)
    assert (change["what"], change["by"]) == ("change", "陈秀英")
    assert access_log["items"] == [
        {
            "at": "2026-11-21T01:01:00.000+00:00",
            "what": "list",
            "by": "林月",
            "organisation": "试点市",
        },
        {
            "at": "2026-11-21T01:00:00.000+00:00",
            "what": "details",
            "by": "陈秀英",
            "organisation": "东区",
        },
    ]
    first = service.call("GET", "/volunteers/me/accesses?limit=1", "volunteer").get_json()
    cursor = first["next_cursor"]
    rest = service.call("GET", f"/volunteers/me/accesses?cursor={cursor}", "volunteer").get_json()
    assert [*first["items"], *rest["items"]] == [change, *access_log["items"]]


def test_access_log_is_kept_for_three_years(service: VolunteersService) -> None:
    log = service.store.accesses
    log.append("reader", NOW, {})
    for days, count in ((1094, 1), (1095, 0)):
        delete_expired(log.collection.database, FORMAT.indexes, NOW + timedelta(days=days))
        assert log.collection.count_documents({"by": "reader"}) == count


def test_every_condition_of_a_search_has_an_index(town: VolunteersService) -> None:
    """No query plan scans the whole collection."""
    people = town.store.people.collection
    scope = {"ancestors": {"$in": [town.organisation_id("东区")]}}
    for condition in (
        {},
        {"name_pieces": {"$regex": "^小芳"}},
        {"name_pieces": {"$regex": "^wang"}},
        {"phone_reversed": {"$regex": "^2777"}},
        {"number": "1"},
    ):
        plan = people.find({"$and": [{}, scope, condition]}).sort([("sort_name", 1), ("_id", 1)])
        assert "COLLSCAN" not in str(plan.explain()["queryPlanner"]["winningPlan"])
