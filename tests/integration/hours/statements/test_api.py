"""Balance, statement and totals over HTTP.

``attendance(check_in, check_out, shift)`` builds an attendance event, by default of 148
creditable minutes on 3 May 2026; ``name`` determines its id. ``service.credit`` delivers
attendances to the hours service. ``bearer(user, grants)`` returns signed-in headers.
``back_minutes`` are minutes entered afterwards, without a check-in. A star is a rating that a
volunteer reaches by hours served: the first at 6,000 minutes, the second at 18,000. ``next_star``
has the minutes still missing. ``_line(id, name, minutes, attendances)`` builds an expected
row of the totals.
"""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged
from tests.integration.hours.service import HoursService, organisation
from tests.unit.hours.attendances import VOLUNTEER, attendance

COUNTY, EAST, WEST, VILLAGE = "c" * 24, "e" * 24, "f" * 24, "a" * 24
PATHS = {
    COUNTY: f"/{COUNTY}/",
    EAST: f"/{COUNTY}/{EAST}/",
    WEST: f"/{COUNTY}/{WEST}/",
    VILLAGE: f"/{COUNTY}/{EAST}/{VILLAGE}/",
}
Headers = Callable[..., dict[str, str]]


@pytest.fixture
def county(service: HoursService) -> HoursService:
    """Hours in May and June: 60 min in the county, 120 in the east, 30 in its village, 15 west."""
    names = {COUNTY: "县", EAST: "东镇", WEST: "西镇", VILLAGE: "东村"}
    service.replicate(OrganisationChanged, *(organisation(names[key], PATHS[key]) for key in PATHS))
    # (organisation, minutes, days after 3 May); only day 40 is in June.
    given = [(COUNTY, 60, 0), (EAST, 90, 1), (EAST, 30, 40), (VILLAGE, 30, 2), (WEST, 15, 3)]
    service.credit(
        *(
            attendance(
                "09:00",
                f"{9 + minutes // 60}:{minutes % 60:02d}",
                name=f"{n}",
                day=day,
                organisation_id=key,
                organisation_path=PATHS[key],
                volunteer_id=f"v{n}",
            )
            for n, (key, minutes, day) in enumerate(given)
        )
    )
    return service


def test_volunteer_without_hours_has_a_zero_balance(api: FlaskClient, bearer: Headers) -> None:
    assert api.get("/api/v1/hours/me", headers=bearer(VOLUNTEER)).get_json() == {
        "volunteer_id": VOLUNTEER,
        "minutes": 0,
        "back_minutes": 0,
        "attendances": 0,
        "star": 0,
        "next_star": {"star": 1, "minutes": 6000},
        "may_apply_for": None,
    }


def test_the_balance_shows_minutes_attendances_and_star(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    service.credit(
        *(attendance("09:00", "17:00", ("09:00", "17:00"), name=f"{n}", day=n) for n in range(15))
    )
    result = api.get("/api/v1/hours/me", headers=bearer(VOLUNTEER)).get_json()
    assert (result["minutes"], result["attendances"], result["star"]) == (7200, 15, 1)
    assert result["next_star"] == {"star": 2, "minutes": 10_800}


def test_statement_explains_each_entry_in_the_readers_language(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    service.credit(attendance())
    service.credit(attendance("09:00", "11:00", revision=2, reason="更正"))
    english = api.get("/api/v1/hours/me/statement", headers=bearer(VOLUNTEER, language="en"))
    lines = english.get_json()["items"]
    assert [(line["kind"], line["minutes"]) for line in lines] == [
        ("reversal", -148),
        ("credit", 148),
        ("credit", 120),
    ]
    assert (
        lines[1]["explanation"] == "Attended 09:02–11:47 (shift 09:00–11:30), 148 minutes credited"
    )
    assert lines[0]["reverses"] == lines[1]["journal_id"]
    chinese = api.get(
        "/api/v1/hours/me/statement",
        headers={**bearer(VOLUNTEER, language="en"), "Accept-Language": "zh-CN"},
    )
    assert chinese.get_json()["items"][1]["explanation"].startswith("09:00–11:30 的场次")
    assert chinese.get_json()["items"][0]["check_in_at"].endswith("+00:00")
    assert "outbox" not in chinese.get_data(as_text=True)


def test_statement_is_paginated_without_gaps_or_duplicates(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    history = [attendance(name=f"{n}", day=n // 3, shift_id=f"{n // 3}") for n in range(25)]
    service.credit(*history)
    seen: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        response = api.get(
            f"/api/v1/hours/me/statement?limit=7{'&cursor=' + cursor if cursor else ''}",
            headers=bearer(VOLUNTEER),
        ).get_json()
        assert len(response["items"]) <= 7
        seen += [line["journal_id"] for line in response["items"]]
        cursor = response["next_cursor"]
    whole = api.get("/api/v1/hours/me/statement?limit=200", headers=bearer(VOLUNTEER)).get_json()
    assert seen == [line["journal_id"] for line in whole["items"]]
    assert len(set(seen)) == len(service.journals())
    times = [line["check_in_at"] for line in whole["items"]]
    assert times == sorted(times, reverse=True)


def totals(api: FlaskClient, headers: dict[str, str], query: str) -> dict[str, object]:
    response = api.get(f"/api/v1/hours/totals?from=2026-05&to=2026-06&{query}", headers=headers)
    assert response.status_code == 200, response.get_json()
    body: dict[str, object] = response.get_json()
    return body


@pytest.mark.usefixtures("county")
def test_totals_by_month_include_the_whole_subtree(api: FlaskClient, bearer: Headers) -> None:
    coordinator = bearer("b" * 24, [("coordinator", PATHS[COUNTY])])
    assert totals(api, coordinator, f"organisation_id={EAST}") == {
        "items": [
            {"month": "2026-05", "minutes": 120, "back_minutes": 0, "attendances": 2},
            {"month": "2026-06", "minutes": 30, "back_minutes": 0, "attendances": 1},
        ],
        "total": {"minutes": 150, "back_minutes": 0, "attendances": 3},
    }
    response = api.get("/api/v1/hours/totals?from=2026-06&to=2026-06", headers=coordinator)
    assert response.get_json()["total"] == {"minutes": 30, "back_minutes": 0, "attendances": 1}


@pytest.mark.usefixtures("county")
def test_totals_by_organisation_include_each_childs_subtree(
    api: FlaskClient, bearer: Headers
) -> None:
    coordinator = bearer("b" * 24, [("coordinator", PATHS[COUNTY])])
    report = totals(api, coordinator, "by=organisation")
    assert report["items"] == [
        _line(COUNTY, "县", 60, 1),
        _line(EAST, "东镇", 150, 3),
        _line(WEST, "西镇", 15, 1),
    ]
    assert report["total"] == {"minutes": 225, "back_minutes": 0, "attendances": 5}
    assert totals(api, bearer("b" * 24, [("administrator", "/")]), "by=organisation") == {
        "items": [_line(COUNTY, "县", 225, 5)],
        "total": {"minutes": 225, "back_minutes": 0, "attendances": 5},
    }


@pytest.mark.usefixtures("county")
def test_caller_with_several_subtrees_gets_a_row_for_each(
    api: FlaskClient, bearer: Headers
) -> None:
    grants = [("organiser", PATHS[EAST]), ("organiser", PATHS[VILLAGE]), ("organiser", PATHS[WEST])]
    report = totals(api, bearer("b" * 24, grants), "by=organisation")
    assert report["items"] == [_line(EAST, "东镇", 150, 3), _line(WEST, "西镇", 15, 1)]


def test_totals_follow_an_organisation_that_moved(
    county: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    moved = f"{PATHS[WEST]}{VILLAGE}/"
    county.replicate(OrganisationChanged, organisation("东村", moved, revision=2))
    county.replicate(OrganisationChanged, organisation("东村", PATHS[VILLAGE], revision=1))
    coordinator = bearer("b" * 24, [("coordinator", PATHS[COUNTY])])
    report = totals(api, coordinator, f"organisation_id={WEST}")
    assert report["total"] == {"minutes": 45, "back_minutes": 0, "attendances": 2}


def _line(key: str, name: str, minutes: int, attendances: int) -> dict[str, object]:
    return {
        "organisation_id": key,
        "name": name,
        "level": "town",
        "path": PATHS[key],
        "minutes": minutes,
        "back_minutes": 0,
        "attendances": attendances,
    }
