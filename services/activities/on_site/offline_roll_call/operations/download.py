"""Build the roster that an organiser's phone downloads for offline roll call."""

from datetime import datetime
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.programme.domain.lifecycle import check_status, find_shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import VISIBLE_PHONE_DIGITS
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.on_site.offline_roll_call.domain.personal_codes import PersonalCodes
from services.activities.on_site.offline_roll_call.domain.roster_tokens import (
    RosterDownload,
    sign_roster_token,
)
from services.activities.settings import ActivitySettings
from shared.security.auth import Identity

_STATUSES = ("accepted", "waitlisted", "applied", "no_show")


OfflineRosterRow = TypedDict(
    "OfflineRosterRow",
    {
        "id": str,  # of the sign-up
        "name": str,
        "pinyin": list[str],
        "number": str,
        "tail": str,  # last digits of the phone number
        "role": str,
        "status": str,
        "marks": list[str],  # hashes of the personal codes
        "unmet": list[str],  # requirements
        "in": bool,
        "out": bool,
    },
)


class OfflineRoster(TypedDict):
    prepared: str  # signed token to send back at sync
    at: datetime
    shift_id: str
    title: str
    address: str
    start: datetime
    end: datetime
    opens_at: datetime
    closes_at: datetime  # the copy expires then
    until: datetime  # sync deadline
    day: str
    people: list[OfflineRosterRow]


def prepare_roster(shift_id: str, identity: Identity, *, context: Context) -> OfflineRoster:
    """Return the offline roster and log the access.

    The roster holds only hashes of personal codes and the last digits of phone numbers.

    Raises NoSuchShift, OutOfScope, WrongStatus, ShiftTooLarge.
    """
    now = context.clock()
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    check_status(activity, "published", "ended")
    shift = find_shift(activity, shift_id)
    criteria = Criteria(shift_id=shift_id, statuses=_STATUSES)
    access = authorise_roster(criteria, identity, context=context)
    rows = context.store.on_site.list_for_offline(shift_id, _STATUSES)
    log_roster_access(criteria, access, identity, "offline", len(rows), 0, context)
    download = RosterDownload(shift_id, identity.volunteer_id, now)
    codes = personal_codes(context.settings)
    opens, closes = context.settings.window_of(shift)
    generations = context.store.generations.get_many(row["volunteer_id"] for row in rows)

    def list_hashes(volunteer_id: str) -> list[str]:
        return codes.daily_hashes(volunteer_id, opens, closes, generations.get(volunteer_id, 0))

    return {
        "prepared": sign_roster_token(download, context.settings.code_keys[0]),
        "at": now,
        "shift_id": shift_id,
        "title": activity["title"],
        "address": activity["address"],
        "start": shift["start"],
        "end": shift["end"],
        "opens_at": opens,
        "closes_at": closes,
        "until": context.settings.offline_deadline(shift),
        "day": get_check_in_rules(context.settings).day(shift["start"]),
        "people": [_serialise_volunteer(row, list_hashes(row["volunteer_id"])) for row in rows],
    }


def personal_codes(settings: ActivitySettings) -> PersonalCodes:
    """Return the personal code generator for the newest key."""
    return PersonalCodes(settings.code_keys[0], settings.zone)


def _serialise_volunteer(row: SignUp, code_hashes: list[str]) -> OfflineRosterRow:
    return {
        "id": row["_id"],
        "name": row["name"],
        "pinyin": row["pinyin"],
        "number": row["number"],
        "tail": (row["phone"] or "")[-VISIBLE_PHONE_DIGITS:],
        "role": row["role"],
        "status": row["status"],
        "marks": code_hashes,
        "unmet": row.get("unmet", []),
        "in": row["open"] is not None,
        "out": row["open"] is None and bool(row["intervals"]),
    }
