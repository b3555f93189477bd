"""Offline taps: the sender's permissions, personal codes and walk-ins.

A ``Phone`` is an organiser's phone that has downloaded the roster. ``tap("in", 1)`` queues a
check-in of the volunteer with index 1 (by default 0), and ``send`` uploads the taps. ``outcomes``
gives "done", "repeated" or the name of the refusal for each tap. With None for the index, a tap
names the volunteer by number or personal code (a daily QR code). A walk-in is a volunteer whom the
organiser accepts on site; ``over_places`` allows it when the shift is full. NoPreparation means an
invalid roster token, and PairsUsed the daily limit of check-ins.
"""

from datetime import timedelta

import pytest

from services.activities.on_site.offline_roll_call.operations.download import (
    personal_codes,
    prepare_roster,
)
from shared.refusal import Refusal
from shared.security.auth import Grant, Identity
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.offline_roll_call.phone import ORGANISER_IDENTITY, Phone, outcomes
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, shift_fields
from tests.integration.activities.scenario import ShiftScenario
from tests.integration.shared.retries import state


def test_organiser_cannot_record_their_own_attendance(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    identity = Identity(scenario.people[0], "KH", (Grant("organiser", PATHS[COUNTY]),))
    phone = Phone(scenario, identity)
    phone.tap("in", 0)
    phone.tap("in", 1)
    assert outcomes(phone.send()) == ["OwnAttendance", "done"]


def test_roster_token_of_another_user_or_shift_is_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = Phone(scenario)
    phone.tap("in")
    phone.by = Identity("0f" * 12, "KH0F", (Grant("organiser", PATHS[COUNTY]),))
    with pytest.raises(Refusal) as refusal:
        phone.send()
    assert type(refusal.value).__name__ == "PreparedByAnother"
    phone.by = ORGANISER_IDENTITY
    elsewhere = ShiftScenario(service, people=1, hours=60, title="另一个活动")
    phone.roster = prepare_roster(elsewhere.shift_id, ORGANISER_IDENTITY, context=service.context)
    for token in (phone.roster["prepared"], "x" * 61, "", "中文", "A" * 64):
        phone.roster["prepared"] = token
        with pytest.raises(Refusal) as refusal:
            phone.send()
        assert type(refusal.value).__name__ == "NoPreparation"


def test_organiser_of_another_organisation_cannot_download_the_roster(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1)
    with pytest.raises(Refusal) as refusal:
        Phone(scenario, Identity("0f" * 12, "KH0F", (Grant("organiser", PATHS[OTHER]),)))
    assert type(refusal.value).__name__ == "OutOfScope"


def test_forged_or_expired_personal_codes_are_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    codes, phone = personal_codes(service.activity_settings), Phone(scenario)
    today = service.clock.now.astimezone(service.activity_settings.zone).date()
    good = codes.generate(scenario.people[0], today)
    other = personal_codes(service.activity_settings.__class__(code_secret="another secret"))
    phone.tap("in", 0, code=good)
    phone.tap("in", 1, code=good)
    phone.tap("in", None, code=other.generate(scenario.people[1], today))
    phone.tap("in", None, code=codes.generate(scenario.people[1], today - timedelta(days=1)))
    phone.tap("in", None, code="KH1-" + "A" * 36)
    phone.tap("in", None, code="https://example.org/")
    assert outcomes(phone.send()) == ["done", *["PersonalCodeNotOurs"] * 2, "PersonalCodeOver",
                                   *["PersonalCodeNotOurs"] * 2]  # fmt: skip


def test_downloaded_roster_stays_valid_during_key_rotation(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    codes, phone = personal_codes(service.activity_settings), Phone(scenario)
    today = service.clock.now.astimezone(service.activity_settings.zone).date()
    phone.tap("in", 0, code=codes.generate(scenario.people[0], today))
    old, changed = service.activity_settings.code_secret, service.activity_settings.__class__
    service.activity_settings = changed(code_secret="new", code_secret_before=old)
    assert outcomes(phone.send()) == ["done"]
    service.activity_settings = changed(code_secret="new")
    with pytest.raises(Refusal) as refusal:
        phone.send()
    assert type(refusal.value).__name__ == "NoPreparation"


def test_offline_walk_in_is_accepted_after_the_activity_ends(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, places=2)
    first, two = (service.put_volunteer(f"0{n}" * 12, number=f"KHWALK{n}") for n in (6, 7))
    codes, phone = personal_codes(service.activity_settings), Phone(scenario)
    today = service.clock.now.astimezone(service.activity_settings.zone).date()
    phone.tap("in", None, code=codes.generate(first, today), walk_in=True)
    phone.tap("in", None, number="KHWALK7", walk_in=True)
    phone.tap("in", None, number="KHWALK7", walk_in=True, over_places=True)
    phone.tap("in", None, number="KHNOBODY", walk_in=True)
    scenario.advance(hours=3)
    service.store.activities.rows.update_many({}, {"$set": {"status": "ended"}})
    assert outcomes(phone.send()) == ["done", "ShiftFull", "done", "NoSuchVolunteer"]
    marks = [row["marks"] for row in service.sign_ups() if row["volunteer_id"] in (first, two)]
    assert all("walk_in" in mark and "offline" in mark for mark in marks)
    before = state(service.store.database)
    assert outcomes(phone.send())[0] == "done"
    assert state(service.store.database) == before


def test_daily_check_in_limit_applies_to_taps(service: ActivitiesService) -> None:
    shifts = [
        shift_fields(service, hours=49, places=1),
        shift_fields(service, hours=51.5, places=1),
    ]
    scenario = ShiftScenario(service, people=1, shifts=shifts)
    service.activity_settings = service.activity_settings.__class__(
        code_secret=service.activity_settings.code_secret, pairs_a_day=1
    )
    phone = Phone(scenario)
    phone.tap("in")
    scenario.advance(minutes=5)
    phone.tap("out")
    scenario.advance(minutes=5)
    phone.tap("in")
    assert outcomes(phone.send()) == ["done", "done", "PairsUsed"]
