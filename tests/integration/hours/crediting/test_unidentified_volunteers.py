"""Hours of a volunteer known only by name are held until the volunteer is identified.

Held hours are stored outside the ledger and do not count yet. ``set_identified`` delivers a
revision of the volunteer's profile. ``attendance(check_in, check_out)`` builds an attendance
event, ``service.credit`` delivers it, and ``service.minutes`` reads the credited total.
"""

import pytest

from shared.contracts.volunteers import VolunteerRegistered
from shared.messaging.outcomes import Done
from tests.contracts.examples import EXAMPLES
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import VOLUNTEER, attendance, attendance_event


def set_identified(service: HoursService, revision: int, identified: bool) -> None:
    state = EXAMPLES["volunteers.volunteer_registered"] | {"volunteer_id": VOLUNTEER}
    service.replicate(VolunteerRegistered, state | {"revision": revision, "identified": identified})


def test_hours_are_held_until_the_volunteer_is_identified(service: HoursService) -> None:
    set_identified(service, 1, identified=False)
    first = attendance("09:00", "11:00", identified=False)
    later = attendance("09:00", "11:00", name="2", day=1, identified=False)
    service.credit(first, later)
    service.credit(first)
    assert (service.minutes(VOLUNTEER), service.journals()) == (0, [])
    assert service.store.held_attendances.minutes(VOLUNTEER) == 240
    set_identified(service, 2, identified=True)
    assert service.minutes(VOLUNTEER) == 240
    assert service.store.held_attendances.minutes(VOLUNTEER) == 0
    service.credit(first)  # an earlier event is redelivered
    assert service.minutes(VOLUNTEER) == 240
    service.verify_ledger()


@pytest.mark.parametrize("known_first", [True, False])
def test_only_the_latest_revision_of_a_held_attendance_counts(
    service: HoursService, known_first: bool
) -> None:
    if known_first:
        set_identified(service, 1, identified=False)
    void = attendance("09:00", "11:00", identified=False, void=True, revision=2)
    service.credit(void, attendance("09:00", "11:00", identified=False))
    service.credit(attendance("09:00", "10:00", name="2", day=1, identified=False))
    set_identified(service, 2, identified=True)
    assert service.minutes(VOLUNTEER) == 60


def test_held_attendance_does_not_delay_others_in_its_batch(service: HoursService) -> None:
    other = "0e" * 12
    held = attendance_event(attendance("09:00", "10:00", identified=False))
    credited = attendance_event(attendance("09:00", "10:00", name="2", volunteer_id=other))
    assert service.deliver(held, credited) == [Done(), Done()]
    assert (service.minutes(VOLUNTEER), service.minutes(other)) == (0, 60)
