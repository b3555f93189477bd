"""Build the roster that an organiser's phone downloads for offline roll call."""

from typing import Any

from services.activities.context import Context
from services.activities.domain.lifecycle import check_status, find_shift
from services.activities.domain.personal_codes import PersonalCodes
from services.activities.domain.preparations import Preparation, note_of
from services.activities.domain.roster_lines import VISIBLE_TAIL
from services.activities.operations.oversee_activity import overseen
from services.activities.operations.presence.prove_presence import rules_of
from services.activities.operations.rosters.look_at_roster import note_look
from services.activities.operations.rosters.see_roster import Criteria, see_roster
from services.activities.settings import ActivitySettings
from shared.auth import Identity
from shared.storage.mongo import Document

MOST_PEOPLE = 5000
_STATUSES = ("accepted", "waitlisted", "applied", "no_show")


def prepare_roster(shift_id: str, identity: Identity, *, context: Context) -> dict[str, Any]:
    """Return the offline roster and log the access.

    ``prepared`` is the signed token to send back at sync, and ``until`` is the sync deadline. The
    roster holds only hashes of personal codes and the last digits of phone numbers.

    Raises NoSuchShift, OutOfScope, WrongStatus.
    """
    now = context.clock()
    activity = overseen(shift_id, identity, context.store)
    check_status(activity, "published", "ended")
    shift = find_shift(activity, shift_id)
    criteria = Criteria(shift_id=shift_id, statuses=_STATUSES)
    access = see_roster(criteria, identity, store=context.store)
    rows = context.store.on_site.taken_along(shift_id, _STATUSES, MOST_PEOPLE)
    note_look(criteria, access, identity, "offline", len(rows), 0, context)
    download = Preparation(shift_id, identity.volunteer_id, now)
    codes = personal_codes(context.settings)
    opens, closes = context.settings.window_of(shift)
    return {
        "prepared": note_of(download, context.settings.code_keys[0]),
        "at": now,
        "shift_id": shift_id,
        "title": activity["title"],
        "address": activity["address"],
        "start": shift["start"],
        "end": shift["end"],
        "opens_at": opens,
        "until": context.settings.kept_until(shift),
        "day": rules_of(context.settings).day(shift["start"]),
        "people": [_person(row, codes.marks(row["volunteer_id"], opens, closes)) for row in rows],
    }


def personal_codes(settings: ActivitySettings) -> PersonalCodes:
    """Return the personal code generator for the newest key."""
    return PersonalCodes(settings.code_keys[0], settings.zone)


def _person(row: Document, code_hashes: list[str]) -> dict[str, Any]:
    return {
        "id": row["_id"],
        "name": row["name"],
        "pinyin": row["pinyin"],
        "number": row["number"],
        "tail": (row["phone"] or "")[-VISIBLE_TAIL:],
        "role": row["role"],
        "status": row["status"],
        "marks": code_hashes,
        "unmet": row.get("unmet", []),
        "in": row["open"] is not None,
        "out": row["open"] is None and bool(row["intervals"]),
    }
