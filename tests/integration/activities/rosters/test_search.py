"""Roster search: filters, sorting, phone masking and the access log.

The scenario's ``people`` are 王小芳, 单于凤, 王芳 and Anna Smith. The first two are in TEAM, which
the fourth leads. ``search`` acts as OTHER_ORGANISER, a county organiser, unless ``by`` is given.
ORGANISER is the activity's person in charge, who needs no role to manage it. TOWN lies within
COUNTY, and OTHER is unrelated. /rosters/looks is the access log: an entry has the reader (``by``),
the format (``form``), and the numbers of ``rows`` and of unmasked phones (``whole_phones``).
"""

from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.rosters.people import TEAM, name_volunteers
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, TOWN, problem_type
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario
from tests.support.samples import sample


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service, people=4)
    name_volunteers(service)
    service.put_team(TEAM, leader_ids=[scenario.people[3]])
    return scenario


def search(scenario: ShiftScenario, by: Any = None, **query: Any) -> Any:
    query_string = "&".join(f"{name}={value}" for name, value in query.items())
    return scenario.service.request(
        "GET", f"/rosters?{query_string}", by=by or scenario.organiser_headers()
    )


def names(response: Any) -> list[str]:
    assert response.status_code == 200, response.json
    return [item["name"] for item in response.json["items"]]


def test_row_shows_the_volunteer_and_their_attendance(scenario: ShiftScenario) -> None:
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=40)
    scenario.check_out(scenario.people[0])
    scenario.check_in(scenario.people[0])
    response = search(scenario, activity_id=scenario.activity_id)
    assert names(response) == ["Anna Smith", "单于凤", "王芳", "王小芳"]
    assert response.json["counts"] == {"accepted": 4}
    line = response.json["items"][3]
    assert (line["phone"], line["number"]) == ("13812340001", "KH0000")
    assert (line["present"], line["minutes_present"]) == (True, 40)
    assert [interval["check_out_at"] is None for interval in line["attendances"]] == [False, True]
    assert line["check_in_at"] == line["attendances"][0]["check_in_at"]
    assert "outbox" not in line


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("芳", ["王芳", "王小芳"]),
        ("小芳", ["王小芳"]),
        ("xiaofang", ["王小芳"]),
        ("FANG", ["王芳", "王小芳"]),
        ("wang fang", ["王芳"]),
        ("wxf", ["王小芳"]),
        ("chanyu", ["单于凤"]),
        ("anna", ["Anna Smith"]),
        ("KH0002", ["王芳"]),
        (".*", []),
        ("王(", []),
    ],
)
def test_search_matches_part_of_a_name_pinyin_or_number(
    scenario: ShiftScenario, text: str, expected: list[str]
) -> None:
    assert names(search(scenario, activity_id=scenario.activity_id, q=text)) == expected


def test_filters_select_the_matching_rows(scenario: ShiftScenario) -> None:
    here = {"activity_id": scenario.activity_id}
    assert names(search(scenario, **here, phone_tail="0002")) == ["单于凤"]
    assert names(search(scenario, **here, phone_tail="13812340001")) == ["王小芳"]
    assert names(search(scenario, **here, team_id=TEAM)) == ["单于凤", "王小芳"]
    assert len(names(search(scenario, shift_id=scenario.shift_id))) == 4
    assert names(search(scenario, shift_id=scenario.shift_id, status="no_show,withdrawn")) == []
    assert len(names(search(scenario, organisation_id=COUNTY))) == 4
    assert len(names(search(scenario, organisation_id=TOWN, status="accepted"))) == 4
    assert len(names(search(scenario))) == 4  # all of the caller's subtrees
    scenario.check_in(scenario.people[0])
    scenario.check_in(scenario.people[2])
    scenario.check_out(scenario.people[2])
    assert names(search(scenario, **here, presence="in")) == ["王小芳"]
    assert names(search(scenario, **here, presence="came")) == ["王芳", "王小芳"]
    response = search(scenario, **here, presence="absent", status="accepted")
    assert (names(response), response.json["counts"]) == (["Anna Smith", "单于凤"], {"accepted": 2})
    start = "2026-11-23T02:00:00Z"
    assert len(names(search(scenario, **{"from": start}, organisation_id=TOWN))) == 4
    assert names(search(scenario, to=start, organisation_id=TOWN)) == []


@pytest.mark.parametrize("sort", ["name", "start", "status", "check_in"])
@pytest.mark.parametrize("sign", ["", "-"])
def test_pages_add_up_to_the_full_list_in_every_sort_order(
    scenario: ShiftScenario, sort: str, sign: str
) -> None:
    for index in (2, 0):
        scenario.check_in(scenario.people[index])
        scenario.advance(minutes=1)
    change = {"$set": {"status": "declined"}}
    scenario.service.store.sign_ups.rows.update_one({"_id": scenario.sign_up_ids[1]}, change)
    for scope in ({"activity_id": scenario.activity_id}, {"organisation_id": COUNTY}):
        whole = names(search(scenario, **scope, sort=sign + sort))
        paged, cursor = [], ""
        while cursor is not None:
            response = search(scenario, **scope, sort=sign + sort, limit=1, **_cursor(cursor))
            paged += names(response)
            assert (response.json["counts"] is None) is bool(cursor)
            cursor = response.json["next_cursor"]
        assert paged == whole
        assert sorted(whole) == ["Anna Smith", "单于凤", "王小芳", "王芳"]
    expected = {
        "name": ["Anna Smith", "单于凤", "王芳", "王小芳"],
        "start": ["Anna Smith", "单于凤", "王芳", "王小芳"],
        "status": ["Anna Smith", "王芳", "王小芳", "单于凤"],
    }
    if sort in expected:
        assert whole == (expected[sort][::-1] if sign else expected[sort])
    else:
        assert (whole if not sign else whole[::-1])[2:] == ["王芳", "王小芳"]


def _cursor(cursor: str) -> dict[str, str]:
    return {"cursor": cursor} if cursor else {}


def test_role_decides_roster_access_and_phone_masking(scenario: ShiftScenario) -> None:
    service, here = scenario.service, {"activity_id": scenario.activity_id}

    def phones(by: Any, **query: Any) -> list[str]:
        response = search(scenario, by, **query)
        assert response.status_code == 200, response.json
        return [item["phone"] for item in response.json["items"] if item["phone"]]

    whole, masked = ["13812340002", "13812340001"], ["138****0002", "138****0001"]
    leader = scenario.people[3]
    town = service.bearer("8" * 24, [("organiser", PATHS[TOWN])])
    assert phones(ORGANISER, **here)[:1] == whole[:1]  # the person in charge
    assert phones(town, **here)[:1] == whole[:1]
    scenario.advance(hours=12)  # a leader sees the members' shifts once they are over
    assert phones(leader, team_id=TEAM) == masked
    assert phones(leader, team_id=TEAM, **here) == masked
    assert phones(town, team_id=TEAM) == whole
    for by, query in (
        (leader, here),
        (scenario.people[0], here),
        (scenario.people[0], {"team_id": TEAM}),
        (scenario.people[0], {}),
        (town, {"organisation_id": COUNTY}),
        (town, {"organisation_id": OTHER}),
        (service.bearer("9" * 24, [("administrator", PATHS[OTHER])]), here),
        (service.bearer("9" * 24, [("administrator", PATHS[OTHER])]), {"team_id": TEAM}),
    ):
        assert search(scenario, by, **query).status_code == 403, query
    assert search(scenario, {"Authorization": "x"}, **here).status_code == 401


def test_masked_digits_cannot_be_discovered_by_search(scenario: ShiftScenario) -> None:
    leader = scenario.people[3]
    scenario.advance(hours=12)
    assert names(search(scenario, leader, team_id=TEAM, phone_tail="0001")) == ["王小芳"]
    response = search(scenario, leader, team_id=TEAM, phone_tail="40001")
    assert (response.status_code, problem_type(response)) == (422, "tail-too-long")


def test_each_access_is_logged_and_coordinators_read_the_log(scenario: ShiftScenario) -> None:
    since = "2026-11-23T01:00:00Z"
    search(scenario, activity_id=scenario.activity_id, q="wang", limit=1, **{"from": since})
    scenario.advance(hours=12)
    search(scenario, scenario.people[3], team_id=TEAM)
    search(scenario, scenario.people[0], team_id=TEAM)  # refused, so not logged
    service = scenario.service
    service.request(
        "GET", f"/rosters/export?format=csv&activity_id={scenario.activity_id}", by=ORGANISER
    )
    coordinator = service.bearer("6" * 24, [("coordinator", PATHS[TOWN])])
    response = service.request("GET", "/rosters/looks?limit=2", by=coordinator)
    first = response.json["items"]
    cursor = response.json["next_cursor"]
    response = service.request("GET", f"/rosters/looks?limit=2&cursor={cursor}", by=coordinator)
    last = response.json["items"]
    assert response.json["next_cursor"] is None
    log_entries = [
        (entry["by"], entry["form"], entry["rows"], entry["whole_phones"]) for entry in first + last
    ]
    assert log_entries == [
        (ORGANISER, "csv", 4, 4),
        (scenario.people[3], "page", 2, 0),
        (OTHER_ORGANISER, "page", 1, 1),
    ]
    filters = {
        "activity_id": scenario.activity_id,
        "text": "wang",
        "since": "2026-11-23T01:00:00+00:00",
    }
    assert last[0]["filter"] == filters
    items = service.request("GET", f"/rosters/looks?by={OTHER_ORGANISER}", by=coordinator).json[
        "items"
    ]
    assert [entry["by"] for entry in items] == [OTHER_ORGANISER]
    elsewhere = service.bearer("6" * 24, [("coordinator", PATHS[OTHER])])
    assert service.request("GET", "/rosters/looks", by=elsewhere).json["items"] == []
    assert (
        service.request("GET", "/rosters/looks", by=scenario.organiser_headers()).status_code == 403
    )


@pytest.mark.parametrize(
    ("query", "status"),
    sample(
        [
            ({"activity_id": "x"}, 422),
            ({"activity_id": "0" * 24}, 404),
            ({"shift_id": "0" * 24}, 404),
            ({"team_id": "0" * 24}, 404),
            ({"organisation_id": "0" * 24}, 404),
            ({"activity_id[$ne]": "x"}, 422),
            ({"status": "present"}, 422),
            ({"status": "accepted,{$ne:1}"}, 422),
            ({"phone_tail": "1"}, 422),
            ({"phone_tail": "12a4"}, 422),
            ({"phone_tail": "123456789012"}, 422),
            ({"sort": "phone"}, 422),
            ({"presence": "away"}, 422),
            ({"cursor": "garbage"}, 422),
            ({"cursor": "WyJhIl0"}, 422),
            ({"limit": "0"}, 422),
            ({"limit": "201"}, 422),
            ({"from": "2026-11-23"}, 422),
            ({"from": "2026-11-23T02:00:00"}, 422),
            ({"q": "长" * 41}, 422),
            ({"sick": "1"}, 422),
        ],
        "invalid query",
    ),
)
def test_invalid_query_is_refused(
    scenario: ShiftScenario, query: dict[str, str], status: int
) -> None:
    response = search(scenario, **query)
    assert response.status_code == status, response.json
    assert response.mimetype == "application/problem+json"


def test_root_administrator_must_choose_a_scope(scenario: ShiftScenario) -> None:
    root = scenario.service.bearer("5" * 24, [("administrator", "/")])
    assert problem_type(search(scenario, root)) == "choose-roster"
    assert len(names(search(scenario, root, organisation_id=COUNTY))) == 4
