"""Search for a volunteer to add as a walk-in, recording the search in the access log.

A walk-in is a volunteer who arrives without an accepted sign-up.
"""

from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.records import Activity, SignUp
from services.activities.domain.roster_rows import format_phone
from services.activities.operations.permissions import get_managed_activity_by_shift
from shared.auth import Identity
from shared.identity_numbers import redact
from shared.ids import id_from
from shared.refusal import Invalid
from shared.storage.mongo import Document

MAX_RESULTS = 20
_MIN_QUERY_LENGTH = 2


class TooShort(Invalid):
    """Raised when the query is too short to narrow the results."""

    zh = "请至少输入{letters}个字符：姓名、拼音、完整手机号或志愿者编号。"
    en = "Enter at least {letters} characters: a name, a full phone number or a volunteer number."


class WalkInMatch(TypedDict):
    volunteer_id: str
    name: str
    number: str
    phone: str | None  # masked
    status: str | None  # of their sign-up for the shift
    there: bool  # currently checked in


def find_walk_in(
    text: str, shift_id: str, identity: Identity, *, context: Context
) -> list[WalkInMatch]:
    """Return matching volunteers, with masked phones and their sign-up status for the shift.

    A full volunteer number matches in any organisation. Names and phones match only within the
    caller's organisations, or the activity's if the caller has none.

    Raises NoSuchShift, OutOfScope, TooShort.
    """
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    query = " ".join(text.split())
    if len(query) < _MIN_QUERY_LENGTH:
        raise TooShort(field="q", letters=_MIN_QUERY_LENGTH)
    scopes = identity.paths("organiser") or [activity["organisation_path"]]
    people = context.store.on_site.search_volunteers(
        query, _phone_variants(query), scopes, MAX_RESULTS
    )
    ids = {person["_id"]: id_from(shift_id, person["_id"]) for person in people}
    rows = context.store.attendance.get_many_in_shift(shift_id, ids.values())
    log_search(shift_id, query, len(people), activity, identity, context)
    return [_serialise_match(person, rows.get(ids[person["_id"]])) for person in people]


def _serialise_match(person: Document, row: SignUp | None) -> WalkInMatch:
    return {
        "volunteer_id": person["_id"],
        "name": person["name"],
        "number": person["number"],
        "phone": format_phone(person["phone"], whole=False),
        "status": row["status"] if row else None,
        "there": bool(row and row["open"]),
    }


def log_search(
    shift_id: str,
    query: str,
    result_count: int,
    activity: Activity,
    identity: Identity,
    context: Context,
) -> None:
    """Write an access-log entry. Call this before returning the results."""
    context.store.access_log.append(
        identity.volunteer_id,
        context.clock(),
        {
            "number": identity.number,
            "scope": activity["organisation_path"],
            "filter": {"shift_id": shift_id, "text": redact(query)},
            "form": "walk_in",
            "rows": result_count,
            "whole_phones": 0,
        },
    )


def _phone_variants(text: str) -> list[str]:
    """Return the possible stored forms of a phone number, or [] if the text is not one."""
    digits = text.replace(" ", "").replace("-", "").removeprefix("+")
    if not (digits.isascii() and digits.isdigit() and 7 <= len(digits) <= 15):
        return []
    return [f"+{digits}", f"+86{digits}"]
