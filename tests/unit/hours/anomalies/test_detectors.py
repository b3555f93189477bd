"""The detectors find each kind of fraud in an otherwise honest month, and nothing else.

``honest_month(seed)`` generates a month of ordinary credits.
``credit_row(name, check_in, check_out)`` builds one credit, and ``at(time, day)`` a local time.
FRAUDS maps each kind of anomaly to a function that builds the credits to trigger it. A
back-entry records hours afterwards for a volunteer who did not check in. BY holds the fields
that mark a credit as one.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from services.hours.oversight.anomalies.domain.detectors import Thresholds, run_detectors
from services.hours.oversight.anomalies.domain.evidence import (
    BACK_ENTRY,
    Anomaly,
    CreditRow,
    Location,
    build_anomaly,
    common_path,
)
from services.hours.oversight.anomalies.domain.explanations import (
    KINDS,
    KINDS_THAT_DECIDE_HOURS,
    UNDETECTED_KINDS,
    describe_anomaly,
)
from tests.unit.hours.anomalies.honest_month import credit_row, honest_month
from tests.unit.hours.attendances import ZONE, at

BY: dict[str, Any] = {
    "checked_in_by": BACK_ENTRY,
    "checked_out_by": BACK_ENTRY,
    "recorded_by": "seller",
    "approved_by": "friend",
}


def detect_in(rows: list[CreditRow]) -> list[Anomaly]:
    return list(run_detectors(rows, Thresholds(), ZONE))


def bulk_back_entries() -> list[CreditRow]:
    """Hours of 25 people at the team's activities, entered on one evening."""
    real = honest_month(0)[0].activity_id
    return [
        credit_row(
            f"s{n}", at("09:00", n), at("11:00", n), at=at("20:00", 29), activity_id=real, **BY
        )
        for n in range(25)
    ]


def past_activity() -> list[CreditRow]:
    """Back-entries for an activity to which nobody checked in."""
    never = {"activity_id": "never"}
    return [credit_row(f"i{n}", at("09:00"), at("11:00"), **BY, **never) for n in range(5)]


def shared_phone() -> list[CreditRow]:
    return [
        credit_row(f"p{n}", at("09:00"), at("11:00"), device="one", location=None) for n in range(4)
    ]


def in_two_places() -> list[CreditRow]:
    here, there = Location(29.45, 119.89, 300), Location(30.25, 120.17, 300)
    first = credit_row("t1", at("09:00"), at("11:00"), volunteer_id="she", location=here)
    return [first, credit_row("t2", at("11:15"), at("13:00"), volunteer_id="she", location=there)]


def remote_check_ins() -> list[CreditRow]:
    far = {"checked_in_by": "location", "distance": 380, "location": Location(29.45, 119.89, 300)}
    return [
        credit_row(f"f{n}", at("09:00"), at("11:00"), activity_id="big", **far) for n in range(5)
    ]


def habitual_remote_check_ins() -> list[CreditRow]:
    far = {"checked_in_by": "location", "distance": 380, "location": Location(29.45, 119.89, 300)}
    return [
        credit_row(f"h{n}", at("09:00", n), at("11:00", n), volunteer_id="she", **far)
        for n in range(5)
    ]


def by_night() -> list[CreditRow]:
    return [credit_row("n1", at("22:30"), at("25:30"))]


def favoured_friends() -> list[CreditRow]:
    """One organiser's roll calls give three friends 27 hours each, and seven others two."""
    called = {
        "checked_in_by": "roll_call",
        "checked_out_by": "roll_call",
        "recorded_by": "organiser",
    }
    few = [
        credit_row(
            f"k{n}", at("09:00", n), at("12:00", n), volunteer_id=f"friend {n % 3}", **called
        )
        for n in range(27)
    ]
    others = [credit_row(f"o{n}", at("09:00", n), at("11:00", n), **called) for n in range(7)]
    return few + others


FRAUDS: dict[str, Callable[[], list[CreditRow]]] = {
    "at_night": by_night,
    "friends": favoured_friends,
    "shared_device": shared_phone,
    "too_far_apart": in_two_places,
    "outside_place": remote_check_ins,
    "often_outside": habitual_remote_check_ins,
}


@pytest.mark.parametrize("seed", range(20))
def test_honest_month_has_no_anomalies(seed: int) -> None:
    assert detect_in(honest_month(seed)) == []


# Merges and imported rows raise the kinds that decide hours, and no detector of attendances does.
DETECTED_KINDS = [
    kind for kind in KINDS if kind not in (*KINDS_THAT_DECIDE_HOURS, *UNDETECTED_KINDS)
]


@pytest.mark.parametrize("kind", DETECTED_KINDS)
def test_each_fraud_is_detected_without_false_positives(kind: str) -> None:
    fraud = FRAUDS[kind]()
    [anomaly] = detect_in(honest_month(0) + fraud)
    assert anomaly.kind == kind
    assert set(anomaly.evidence) <= {row.journal_id for row in fraud}
    assert set(anomaly.people) <= {row.volunteer_id for row in fraud}
    for text in describe_anomaly(anomaly.kind, anomaly.facts).values():
        assert "{" not in text


@pytest.mark.parametrize("kind", DETECTED_KINDS)
def test_result_does_not_depend_on_row_order(kind: str) -> None:
    rows = honest_month(1) + FRAUDS[kind]()
    assert detect_in(rows) == detect_in(rows[::-1])


@pytest.mark.parametrize(
    ("kind", "harmless"),
    [
        ("shared_device", lambda: shared_phone()[:3]),
        ("outside_place", lambda: remote_check_ins()[:4]),
        ("at_night", lambda: [credit_row("n", at("21:00"), at("23:59"))]),
        ("friends", lambda: favoured_friends()[:18]),
    ],
)  # fmt: skip
def test_pattern_below_its_threshold_is_not_reported(
    kind: str, harmless: Callable[[], list[CreditRow]]
) -> None:
    assert kind not in {anomaly.kind for anomaly in detect_in(harmless())}


def test_recording_afterwards_is_no_anomaly() -> None:
    regulars = [row._replace(**BY) for row in favoured_friends()]
    assert detect_in(bulk_back_entries() + past_activity()) == []
    assert detect_in(regulars) == []


def test_automatic_check_out_is_not_evidence_of_impossible_travel() -> None:
    first, second = in_two_places()
    assert detect_in([first._replace(checked_out_by="system"), second]) == []


def test_drivable_distance_is_not_reported() -> None:
    first, second = in_two_places()
    later = second._replace(check_in_at=first.check_out_at + timedelta(hours=2))
    assert detect_in([first, later]) == []


def test_early_morning_minutes_count_as_night() -> None:
    morning = credit_row("m", at("03:30"), at("06:00"))
    [anomaly] = detect_in([morning])
    assert (anomaly.kind, anomaly.facts["minutes"]) == ("at_night", 90)


def test_common_path_is_the_lowest_organisation_that_contains_all_credits() -> None:
    paths = ("/a/b/c/", "/a/b/d/")
    rows = [
        credit_row(f"{n}", at("9:00"), at("11:00"), organisation_path=path)
        for n, path in enumerate(paths)
    ]
    assert common_path(rows) == "/a/b/"
    assert common_path(rows[:1]) == "/a/b/c/"
    assert common_path([*rows, rows[0]._replace(organisation_path="/x/")]) == "/"


def test_an_anomaly_names_everybody_so_that_no_subject_may_decide_it() -> None:
    rows = [
        credit_row(str(number), at("02:00"), at("04:00"), recorded_by=f"cadre {number}")
        for number in range(250)
    ]
    anomaly = build_anomaly("night", (), rows)
    assert (len(anomaly.people), len(anomaly.recorders)) == (250, 250)
