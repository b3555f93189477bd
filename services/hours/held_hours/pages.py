"""The notices that explain a volunteer's held hours on her statement and in her record."""

from typing import NamedTuple

from services.hours.context import Context
from services.hours.held_hours.operations import sum_held_minutes
from shared.office.listed_people import CONFIRM_URL, HOLD_LABELS, ID_NUMBERS_URL

_RELEASE_URLS = {
    "unconfirmed": CONFIRM_URL,
    "identity_required": ID_NUMBERS_URL,
    "own_witness": "/office/hours?kind=own_witness",
    "own_approval": "/office/findings?kind=own_approval",
}


class HoldNotice(NamedTuple):
    minutes: int
    reason: str
    href: str  # where a coordinator releases the hours


def list_hold_notices(volunteer_id: str, context: Context) -> list[HoldNotice]:
    return [
        HoldNotice(
            minutes,
            str(HOLD_LABELS[reason]),
            _RELEASE_URLS[reason],
        )
        for reason, minutes in sum_held_minutes(volunteer_id, context).items()
    ]
