"""The ledger credits no attendance that its own volunteer recorded, under any of her profiles.

VOLUNTEER has a second profile, DOUBLE. ``recorded_by`` is whoever last changed an attendance, and
``also_recorded_by`` lists those who recorded its arrival or departure before.
"""

import pytest

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.merges import set_merged
from tests.integration.hours.service import person
from tests.integration.hours.volunteer_site import COORDINATOR
from tests.unit.hours.attendances import attendance

DOUBLE = "0d" * 12


def ticked(volunteer_id, **fields):
    """Build two hours that were ticked in a roll call."""
    place = {"organisation_id": TOWN, "organisation_path": PATH}
    methods = {"checked_in_by": "roll_call", "checked_out_by": "roll_call"}
    return attendance("09:00", "11:00", volunteer_id=volunteer_id, **place, **methods, **fields)


def list_tasks(site, who=OTHER):
    page = site.open(who, COORDINATOR).get("/office/hours?kind=own_witness")
    links = page.html.select("main a[href^='/organise/attendances/']")
    return sorted({link["href"] for link in links})


@pytest.mark.parametrize("is_in_order", [True, False])
def test_hours_wait_until_a_colleague_has_confirmed_them(site, is_in_order):
    service = site.service
    own = ticked(VOLUNTEER, recorded_by=OTHER, also_recorded_by=[VOLUNTEER])
    confirmed = ticked(VOLUNTEER, recorded_by=OTHER, revision=2)
    if is_in_order:
        service.credit(own)
        assert service.journals() == []
        assert list_tasks(site) == [f"/organise/attendances/{own['attendance_id']}"]
        assert list_tasks(site, VOLUNTEER) == []
        assert "本人登记" in site.open().get("/hours").text
    service.credit(confirmed)
    service.credit(own)
    assert service.minutes(VOLUNTEER) == 120
    assert (list_tasks(site), service.store.held_attendances.minutes(VOLUNTEER)) == ([], 0)
    service.verify_ledger()


@pytest.mark.parametrize(("duplicate", "kept"), [(DOUBLE, VOLUNTEER), (VOLUNTEER, DOUBLE)])
@pytest.mark.parametrize("is_merged_first", [True, False])
def test_merge_holds_what_she_recorded_and_its_undo_credits_it(
    site, duplicate, kept, is_merged_first
):
    service = site.service
    hours = ticked(DOUBLE, recorded_by=OTHER, also_recorded_by=[VOLUNTEER])
    if not is_merged_first:
        service.replicate(VolunteerRegistered, person(DOUBLE, PATH))
        service.credit(hours)
        assert service.minutes(DOUBLE) == 120
    set_merged(service, duplicate, kept)
    service.credit(hours)
    assert (service.minutes(DOUBLE), service.minutes(VOLUNTEER)) == (0, 0)
    assert len(list_tasks(site)) == 1

    set_merged(service, duplicate, kept, is_merged=False)
    assert (service.minutes(DOUBLE), service.minutes(VOLUNTEER)) == (120, 0)
    assert list_tasks(site) == []
    service.verify_ledger()


def test_undo_of_what_she_recorded_releases_the_scanned_hours(site):
    service = site.service
    service.credit(ticked(VOLUNTEER, recorded_by=VOLUNTEER))
    assert len(list_tasks(site)) == 1
    scanned = ticked(VOLUNTEER, revision=2, reason="撤销结束")
    service.credit(scanned | {"checked_in_by": "qr", "checked_out_by": "qr"})
    assert (service.minutes(VOLUNTEER), list_tasks(site)) == (120, [])
