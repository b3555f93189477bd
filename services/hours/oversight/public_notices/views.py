"""List the credits on public notice, and determine whether one is on notice, held or final.

A line is {journal_id, volunteer_id, held}, where ``held`` counts the open objections. A final
credit earns time credits, under the id "earn:<journal id>".
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, tzinfo
from typing import Any, NamedTuple, TypedDict

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import noticed_id
from services.hours.core.ledger.domain.visits import is_visit
from services.hours.core.ledger.views import FINAL, HELD, NOTICE, NoticeState, clean_records
from services.hours.core.replicas.domain import NoSuchOrganisation
from services.hours.oversight.public_notices.domain import (
    NotInNotice,
    NotOfTheOrganisation,
    weighted_minutes,
)
from services.hours.store import Store
from shared.people.shared_names import ANONYMOUS_NAME, may_be_named
from shared.security.auth import Identity
from shared.storage import paging

# The cursor names the next page's first line: a batch, and an offset in it.
_LINES = paging.Keyset(
    -1, {"batch": paging.checked(str), "offset": paging.checked(int)}, refuses_blank=True
)


class NoticeEntry(TypedDict):
    journal_id: str
    volunteer_id: str
    name: str | None
    number: str | None
    activity_id: str
    activity_title: str
    organisation_id: str
    day: date
    minutes: int
    back_entered: bool
    until: datetime  # end of the notice period
    held: bool  # an objection is open


class NoticeSummary(NamedTuple):
    """The entries on public notice. ``held`` of them have an open objection."""

    entries: int = 0
    volunteers: int = 0
    held: int = 0
    next_end: datetime | None = None


def summarise_notice(paths: Sequence[str], *, context: Context) -> NoticeSummary:
    return NoticeSummary(**context.store.notices.summarise(paths, context.clock()) or {})


def public_notice(
    organisation_id: str | None, cursor: str | None, limit: int, *, by: Identity, context: Context
) -> paging.CursorPage[NoticeEntry]:
    """Return a page of entries for an organisation and its descendants, newest first.

    Defaults to the caller's organisation. Open to members and staff. Raises NoSuchOrganisation,
    NotOfTheOrganisation, CursorInvalid.
    """
    path = _authorised_path(organisation_id, by, context.store)
    first = _LINES.position(cursor) or {"batch": None, "offset": 0}
    before = first["batch"]
    skip = max(0, first["offset"])
    items: list[dict[str, Any]] = []
    # The batches start with ``before`` itself. The line after a full page becomes the cursor.
    for batch in context.store.notices.within(path, before, limit + 1):
        lines = batch["lines"][skip if batch["_id"] == before else 0 :]
        for offset, line in enumerate(lines, len(batch["lines"]) - len(lines)):
            if len(items) == limit:
                next_cursor = _LINES.cursor_at({"batch": batch["_id"], "offset": offset})
                return {"items": _with_details(items, by, context), "next_cursor": next_cursor}
            items.append({**line, "batch": batch})
    return {"items": _with_details(items, by, context), "next_cursor": None}


def list_own_entries(*, by: Identity, context: Context) -> list[NoticeEntry]:
    """Return the caller's entries on public notice, whichever organisation recorded them."""
    own_ids = context.store.replicas.profile_ids(by.volunteer_id)
    items = [
        {**line, "batch": batch}
        for batch in context.store.notices.list_for_volunteers([*own_ids])
        for line in batch["lines"]
        if line["volunteer_id"] in own_ids
    ]
    return _with_details(items, by, context)


def line_in_notice(journal_id: str, *, by: Identity, context: Context) -> NoticeEntry:
    """Return one entry if the caller may see it. Raises NotInNotice, NotOfTheOrganisation."""
    batches = context.store.notices.batches_containing([journal_id])
    items = [
        {**line, "batch": batch}
        for batch in batches
        for line in batch["lines"]
        if line["journal_id"] == journal_id
    ]
    entries = _with_details(items[:1], by, context)
    if not entries:
        raise NotInNotice
    must_be_member_or_staff(items[0]["batch"], by, context.store)
    return entries[0]


def must_be_member_or_staff(record: Mapping[str, Any], by: Identity, store: Store) -> None:
    """Require a member of the record's organisation, of one above or below it, or its staff.

    A merged organisation's members are those of its successor. Raises NotOfTheOrganisation.
    """
    own: str = (store.replicas.person(by.volunteer_id) or {}).get("organisation_path", "")
    path = store.replicas.successor_path(record)
    is_member = own and (own.startswith(path) or path.startswith(own))
    if not is_member and not by.reaches("organiser", store.replicas.path_of(record)):
        raise NotOfTheOrganisation


def _authorised_path(organisation_id: str | None, by: Identity, store: Store) -> str:
    if organisation_id is None:
        if person := store.replicas.person(by.volunteer_id):
            return str(person["organisation_path"])
        raise NoSuchOrganisation
    organisation = store.replicas.organisation(organisation_id)
    if organisation is None:
        raise NoSuchOrganisation
    path: str = organisation["path"]
    must_be_member_or_staff(
        {"organisation_id": organisation_id, "organisation_path": path}, by, store
    )
    return path


def _with_details(items: list[dict[str, Any]], by: Identity, context: Context) -> list[NoticeEntry]:
    """Add journal and volunteer details to notice lines, as every member may read them."""
    keys = [item["journal_id"] for item in items]
    journals = {
        journal["_id"]: journal for journal in context.store.notices.journals_for_display(keys)
    }
    people = context.store.replicas.people({item["volunteer_id"] for item in items})
    left_off_ids = context.store.left_off_names.ids()
    entries = []
    for item in items:
        if item["journal_id"] not in journals:
            continue
        person = people.get(item["volunteer_id"])
        entry = _serialise_entry(item, journals[item["journal_id"]], person or {}, context.zone)
        is_own = item["volunteer_id"] == by.volunteer_id
        # Hide possible minors, and people whose names are kept off shared lists.
        if person and not is_own and not may_be_named(person, left_off_ids, context.today):
            # Her number or id would identify her as well as her name does.
            entry.update({"name": ANONYMOUS_NAME, "number": "", "volunteer_id": ""})
        entries.append(entry)
    return clean_records(entries, context)


def _serialise_entry(
    item: Mapping[str, Any], journal: Journal, person: Mapping[str, Any], zone: tzinfo
) -> NoticeEntry:
    return {
        "journal_id": journal["_id"],
        "volunteer_id": item["volunteer_id"],
        "name": person.get("name"),
        "number": person.get("number"),
        "activity_id": journal["activity_id"],
        "activity_title": journal["activity_title"],
        "organisation_id": journal["organisation_id"],
        "day": journal["shift_start"].astimezone(zone).date(),
        "minutes": journal["lines"][0]["minutes"],
        "back_entered": journal["checked_in_by"] == "back_entry",
        "until": item["batch"]["due"],
        "held": bool(item["held"]),
    }


def get_notice_states(journals: Sequence[Journal], *, context: Context) -> dict[str, NoticeState]:
    """Return the notice state of each credit by journal id; two round trips.

    Visits and journals that earn no time credits are omitted, because they are final at once.
    """
    book = context.store.rules.book()
    # A credit that a profile merge posted again is on notice under its earlier id.
    credit_ids = [
        noticed_id(journal)
        for journal in journals
        if journal["kind"] == "credit"
        and not is_visit(journal)
        and weighted_minutes(journal, book, context.zone) > 0
    ]
    if not credit_ids:
        return {}
    states = {}
    for batch in context.store.notices.batches_containing(credit_ids):
        for line in batch["lines"]:
            state = HELD if line["held"] else NOTICE
            states[line["journal_id"]] = NoticeState(state, batch["due"])
    # A credit in no batch has either finished its notice or not begun it. Only a finished one has
    # earned time credits.
    unlisted = [key for key in credit_ids if key not in states]
    earned = (
        context.store.time_credit_journals.existing_ids([f"earn:{key}" for key in unlisted])
        if unlisted
        else set()
    )
    for key in unlisted:
        states[key] = NoticeState(FINAL if f"earn:{key}" in earned else NOTICE)
    return {
        journal["_id"]: states[key]
        for journal in journals
        if (key := noticed_id(journal)) in states
    }
