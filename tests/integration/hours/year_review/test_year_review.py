"""The year in review. ``attendance`` builds an attendance on 3 May 2026, plus ``day`` days."""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from services.hours.core.ledger.domain.imported import build_import
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import VOLUNTEER, attendance

Headers = Callable[..., dict[str, str]]
YEAR = "/api/v1/hours/me/year"


def import_hours(service: HoursService, date: str | None, minutes: int) -> None:
    decision = {"volunteer_id": VOLUNTEER, "organisation_path": "/o/", "organisation_id": "o"}
    decision |= {"import_id": "i", "submitted_by": "a", "approved_by": "b"}
    row = {"key": date, "date": date, "title": None, "source": "台账", "honorary": False}
    credit = build_import(
        id_from(str(date)),
        decision,
        row | {"minutes": minutes},
        service.clock(),
        service.context.zone,
    )
    service.database["journals"].insert_one(dict(credit))


def test_visits_and_dated_imports_add_only_to_the_hours(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    service.credit(
        attendance("09:00", "10:00", name="river", activity_id="a" * 24, kind="环保"),
        attendance(
            "09:00", "11:00", name="visit", day=1, activity_id=VISIT_ACTIVITY_ID, kind="走访"
        ),
    )
    for date, minutes in (("2026", 600), ("2026-02", 30), ("2025", 7), (None, 9)):
        import_hours(service, date, minutes)
    assert api.get(f"{YEAR}?year=2026", headers=bearer(VOLUNTEER)).get_json() == {
        "year": 2026,
        "minutes": 810,
        "imported_minutes": 630,
        "months": [0, 30, 0, 0, 180, 0, 0, 0, 0, 0, 0, 0],
        "activities": 1,
        "favourite_kind": "环保",
        "star": 0,
    }


def test_card_is_not_stored_and_has_her_name_only_if_she_asks(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    service.credit(attendance("09:00", "10:00"))

    def download(name: str, query: str) -> bytes:
        profile = person(VOLUNTEER, "/o/", name=name, revision=len(name))
        service.replicate(VolunteerRegistered, profile)
        response = api.get(f"{YEAR}/card.jpg?year=2026{query}", headers=bearer(VOLUNTEER))
        assert (response.mimetype, response.headers["Cache-Control"]) == ("image/jpeg", "no-store")
        return response.data

    unnamed = download("王梅", "")
    assert download("王小梅", "") == unnamed
    assert download("王小梅", "&named=true") != unnamed


@pytest.mark.parametrize(("year", "status"), [("2020", 404), ("9999", 422), ("0", 422), ("x", 422)])
def test_empty_or_impossible_year_has_no_card(
    api: FlaskClient, bearer: Headers, year: str, status: int
) -> None:
    assert api.get(f"{YEAR}/card.jpg?year={year}", headers=bearer(VOLUNTEER)).status_code == status


def test_page_shows_her_card_or_a_kind_word_and_no_link_preview(
    service: HoursService, api: FlaskClient, bearer: Headers
) -> None:
    service.credit(attendance("09:00", "10:00"))
    api.set_cookie("session", bearer(VOLUNTEER)["Authorization"].removeprefix("Bearer "))
    page = api.get("/hours/year?year=2026").text
    assert "我的 2026 · 这一年，我志愿服务了 1小时" in page
    assert "og:" not in page
    assert "year=2025" not in page
    assert "2025 年还没有服务记录" in api.get("/hours/year?year=2025").text
