"""Which journals a certificate lists, and how.

A journal is a ledger entry: a credit of minutes, or its reversal. ``credit(name, minutes)``
builds one with the id "<name>-000", and ``lines`` turns credits into the rows of a certificate.
A back-entry records hours afterwards for a volunteer who did not check in.
"""

from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from services.hours.benefits.certificates.domain.certificate import reversal_ids_for
from services.hours.benefits.certificates.domain.lines import (
    NO_DETAILS,
    ActivityDetails,
    active_credits,
    build_service_lines,
    count_attendances,
)
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.certificates.domain.refusals import CertificatePeriodInvalid
from services.hours.core.ledger.domain.times import to_epoch_minute
from tests.unit.hours.attendances import ZONE

START = datetime(2026, 5, 3, 1, 0, tzinfo=UTC)
DAYS = DateRange(date(2026, 5, 3), date(2026, 5, 3))


def credit(name: str = "a", minutes: int = 60, **more: Any) -> dict[str, Any]:
    start = more.pop("start", START)
    return {
        "_id": f"{name}-000",
        "kind": "credit",
        "activity_id": "x",
        "activity_title": "敬老",
        "organisation_id": "o",
        "shift_id": "s",
        "day": to_epoch_minute(start),
        "role": "陪伴",
        "window": {"start": start, "end": start + timedelta(minutes=minutes)},
        "checked_in_by": "qr",
        "void": False,
        "lines": [{"minutes": minutes}, {"minutes": -minutes}],
        **more,
    }


def lines(*credits_: dict[str, Any]) -> list[dict[str, Any]]:
    return build_service_lines(credits_, {"x": ActivityDetails("街道", "李")}, {"o": "城东"}, ZONE)


def test_checked_in_and_back_entered_hours_get_separate_lines() -> None:
    """This holds even within one shift."""
    service_lines = lines(credit("a"), credit("b", checked_in_by="back_entry"))
    assert [(line["back_entry"], line["minutes"]) for line in service_lines] == [
        (False, 60),
        (True, 60),
    ]


def test_lines_are_in_chronological_order() -> None:
    later = START + timedelta(hours=5)
    service_lines = lines(credit("a", start=later, shift_id="t"), credit("b"))
    assert [line["journals"] for line in service_lines] == [["b-000"], ["a-000"]]


def test_unknown_activity_has_no_place() -> None:
    [service_lines] = build_service_lines([credit(activity_id="y")], {}, {}, ZONE)
    assert (service_lines["place"], service_lines["in_charge"], service_lines["unit"]) == (
        *NO_DETAILS[:2],
        "",
    )


@pytest.mark.parametrize(
    ("role", "kind", "service"),
    [("陪伴", "敬老", "陪伴"), ("志愿者", "敬老", "敬老"), ("志愿者", "其他", "送温暖")],
)
def test_the_default_role_is_not_stated_as_the_service(role: str, kind: str, service: str) -> None:
    given = [credit(role=role, activity_title="送温暖")]
    [line] = build_service_lines(given, {"x": ActivityDetails("街道", "李", kind)}, {}, ZONE)
    assert line["role"] == service


def test_reversed_void_and_out_of_period_credits_are_excluded() -> None:
    taken = {**credit("a"), "_id": "a-001", "kind": "reversal", "reverses": "a-000"}
    another = credit("d", start=START + timedelta(days=1))
    given = [credit("a"), taken, credit("b", minutes=0, void=True), credit("c"), another]
    assert [journal["_id"] for journal in active_credits(given, DAYS, ZONE)] == ["c-000"]


def test_attendances_are_counted_once_per_shift_and_day() -> None:
    both = (credit("a"), credit("b", checked_in_by="back_entry"), credit("c", minutes=0))
    again = credit("d", start=START + timedelta(hours=5), shift_id="t", minutes=0)
    assert count_attendances(lines(*both)) == 1
    assert count_attendances(lines(*both, again)) == 2
    assert count_attendances([{"minutes": 1}, {"minutes": 2}]) == 2, (
        "older certificates store only the minutes"
    )


def test_reversal_id_is_the_next_entry_number() -> None:
    assert reversal_ids_for(["a-000", "b-009", "c-099"]) == ["a-001", "b-010", "c-100"]


@pytest.mark.parametrize(
    ("first", "last", "good"),
    [
        ("2026-11-21", "2026-11-21", True),
        ("2016-11-22", "2026-11-21", True),
        ("2016-11-21", "2026-11-21", False),
        ("2014-03-01", "2024-02-29", True),
        ("2014-02-28", "2024-02-29", False),
        ("0001-01-01", "0005-01-01", False),
        ("1026-11-21", "2026-11-21", False),
        ("2026-11-21", "2026-11-20", False),
        ("2026-11-21", "2026-11-22", False),
    ],
)
def test_a_period_ends_by_today_and_has_ten_years_at_most(
    first: str, last: str, good: bool
) -> None:
    days = DateRange(date.fromisoformat(first), date.fromisoformat(last))
    if good:
        days.must_be_certifiable(date(2026, 11, 21))
    else:
        with pytest.raises(CertificatePeriodInvalid):
            days.must_be_certifiable(date(2026, 11, 21))
