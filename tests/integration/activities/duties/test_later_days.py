"""Days that appear later have the duty's agreement and form, and its acceptances cover them."""

import pytest

from tests.integration.activities.agreements.agreements_helpers import call, pending
from tests.integration.activities.agreements.requests_helpers import TEENAGER, accept, asked
from tests.integration.activities.duties.office import JANUARY, DutyOffice


@pytest.fixture
def duty(service):
    duty = DutyOffice(service, weekdays=["wed"])
    call(service, duty.shifts()[2], "PUT", body={"text": "第一版"})
    return duty


def test_days_that_replace_the_others_inherit_from_the_same_date_on(service, duty):
    path = f"/activities/{duty.shifts()[2]['activity_id']}/sign-up-form"
    form = {"questions": [], "emergency_contact": "required"}
    assert service.request("PUT", path, form, by=service.organiser_headers()).status_code == 200

    duty.ok("PATCH", "", {"weekdays": ["tue"]})

    before, after = (
        service.store.activities.get(duty.shifts()[day]["activity_id"]) for day in (1, 8)
    )
    assert (after["agreements"], after["sign_up_form"]) == (["第一版"], form)
    assert "agreements" not in before


@pytest.mark.parametrize("method", ["self", "guardian", "paper"])
def test_an_acceptance_covers_later_days_with_its_text(service, duty, method):
    mother = service.put_volunteer() if method == "guardian" else None
    mei = service.put_volunteer(
        **({"birth_date": TEENAGER, "guardian_ids": [mother]} if mother else {})
    )
    duty.assign(30, mei, "weekly")
    duty.act("confirm", {})
    assert mei in asked(service)
    if method == "paper":
        body = {"agreement_version": 1, "volunteer_ids": [mei]}
        call(service, duty.shifts()[30], "POST", "/papers", body)
    else:
        accept(service, duty.shifts()[30], mei, mother)

    later = duty.shifts(JANUARY)[6]
    duty.act("confirm", {}, JANUARY)

    assert service.store.activities.get(later["activity_id"])["agreements"] == ["第一版"]
    assert (asked(service), pending(service, later)) == ([], set())
    call(service, later, "PUT", body={"text": "第二版"})
    assert mei in asked(service)
