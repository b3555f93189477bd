"""Search, export and message the directory, and copy the hours and course passes that it shows.

Each search is recorded in the access log of the people listed. Exports mask phone numbers.

A *credit* is the minutes that the hours service currently counts for one attendance or imported
row. A profile's ``service`` holds their total and the last date. Labels are (Chinese, English)
pairs.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, tzinfo
from functools import partial
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.directory.store import OfficeMessage
from services.volunteers.people.domain import search
from services.volunteers.people.domain.attributes import (
    Credit,
    Qualification,
    list_qualifications,
    stated_expiry,
)
from services.volunteers.people.domain.search import MAX_EXPORT_ROWS, Search, TooManyResults
from services.volunteers.people.domain.volunteers import (
    STATUS_LABELS,
    is_unclaimed,
    lacks_needed_details,
)
from services.volunteers.people.operations import log_list_access
from services.volunteers.records.domain.types import Volunteer
from shared.context import request_id
from shared.contracts.activities_courses import CoursePassed
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Event, new_event
from shared.contracts.hours_imports import EarlierHoursCredited, EarlierHoursReversed
from shared.contracts.hours_rewards import TrainingReinstated, TrainingRevoked
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.contracts.volunteers import OfficeMessageSent, ProfilesMerged, ProfilesSeparated
from shared.ids import command_id, new_id
from shared.parsing.phones import mask_phone
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx
from shared.storage.outbox import OutboxEntry, pack_events
from shared.storage.paging import CountedPage
from shared.time.births import age_range

_CREDITS_PER_TRANSACTION = 500


class DirectoryRow(TypedDict):
    volunteer_id: str
    number: str
    name: str
    sex: str
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    phone: str | None
    age: int | None
    age_label: str  # "56", "55–56" or ""
    incomplete: bool  # entered by name only
    lacks_needed_details: bool
    organisation: str
    teams: list[str]
    skills: list[str]
    all_qualifications: list[Qualification]
    availability: list[str]
    minutes: int
    period_minutes: int | None  # None unless the search has a period
    last_service: str | None


def serialise_rows(people: Sequence[Volunteer], context: Context) -> list[DirectoryRow]:
    """Serialise search results, with masked phone numbers."""
    store = context.store
    today = context.today
    organisations = store.organisations.find_many({row["organisation_id"] for row in people})
    nodes = {row["_id"]: row for row in organisations}
    teams = store.teams.names({team_id for row in people for team_id in row["team_ids"]})
    rows: list[DirectoryRow] = []
    for person in people:
        service = person.get("service")
        age = age_range(person["birth_date"], today)
        rows.append(
            {
                "volunteer_id": person["_id"],
                "number": person["number"],
                "name": person["name"],
                "sex": person["sex"],
                "status": person["status"],
                "organisation_id": person["organisation_id"],
                "organisation_path": person["organisation_path"],
                "team_ids": person["team_ids"],
                "phone": mask_phone(person["phone"]),
                "age": age.exact,
                "age_label": age.label,
                "incomplete": bool(person.get("by_name_only")),
                "lacks_needed_details": lacks_needed_details(person),
                "organisation": nodes[person["organisation_id"]]["name"],
                "teams": [teams[key] for key in person["team_ids"] if key in teams],
                "skills": person.get("skills", []),
                "all_qualifications": list_qualifications(person),
                "availability": person.get("availability", []),
                "minutes": service["minutes"] if service else 0,
                "period_minutes": person.get("period_minutes"),
                "last_service": service["last"] if service else None,
            }
        )
    return rows


def search_directory(
    filters: Search, *, actor: Identity, context: Context
) -> CountedPage[DirectoryRow]:
    """Return a page of results and their exact number. Raises CursorInvalid."""
    people, next_cursor, total = context.store.people.search_and_count(filters)
    log_list_access([person["_id"] for person in people], actor=actor, context=context)
    return {
        "items": serialise_rows(people, context),
        "next_cursor": next_cursor,
        "total": total,
    }


def list_all_results(
    filters: Search, limit: int, action: str, *, actor: Identity, context: Context
) -> list[DirectoryRow]:
    """Return the whole result and log it as ``action``. Raises TooManyResults."""
    if context.store.people.count(filters, limit + 1) > limit:
        raise TooManyResults(most=limit)
    people, _ = context.store.people.search(replace(filters, cursor=None, limit=limit))
    ids = [person["_id"] for person in people]
    context.store.accesses.record(actor.volunteer_id, ids, action, context.clock())
    return serialise_rows(people, context)


# In the order of the cells that ``_cells`` returns.
_COLUMNS = (
    ("编号", "Volunteer number"),
    ("姓名", "Name"),
    ("状态", "Status"),
    ("年龄", "Age"),
    ("电话", "Phone"),
    ("组织", "Organisation"),
    ("服务队", "Teams"),
    ("特长", "Skills"),
    ("资格（有效期至）", "Qualifications (valid until)"),
    ("空闲时间", "Availability"),
    ("最近服务", "Last service"),
    ("累计小时", "Total hours"),
    ("累计分钟", "Total minutes"),
)


def export_directory(
    filters: Search, kind: str, language: str, *, actor: Identity, context: Context
) -> bytes:
    """Return a "csv" or "xlsx" file, and log the export. Raises TooManyResults."""
    people = list_all_results(filters, MAX_EXPORT_ROWS, "list_export", actor=actor, context=context)
    index = 0 if language == "zh" else 1
    columns = [labels[index] for labels in _COLUMNS]
    if period := filters.period:
        units = (("小时", "Hours"), ("分钟", "Minutes"))
        columns += [f"{unit[index]} {period.first} – {period.last}" for unit in units]
    rows = (_cells(person, index) for person in people)
    if kind == "csv":
        return write_csv(columns, rows)
    return write_xlsx(columns, rows, ("志愿者", "Volunteers")[index])


def _cells(row: DirectoryRow, language_index: int) -> list[object]:
    join = ("、", ", ")[language_index].join
    qualifications = (
        f"{entry['name']} ({stated_expiry(entry)})" if entry["until"] else entry["name"]
        for entry in row["all_qualifications"]
    )
    cells: list[object] = [
        row["number"],
        row["name"],
        STATUS_LABELS[row["status"]][language_index],
        row["age_label"] if row["age"] is None else row["age"],
        row["phone"],
        row["organisation"],
        join(row["teams"]),
        join(row["skills"]),
        join(qualifications),
        join(WEEKLY_SLOTS[slot][language_index] for slot in row["availability"]),
        row["last_service"],
    ]
    for minutes in (row["minutes"], row["period_minutes"]):
        if minutes is not None:
            cells += [round(minutes / 60, 2), minutes]
    return cells


@dataclass(frozen=True, slots=True)
class MessageDraft:
    """A message to send.

    ``expected_recipients`` is the number that the sender was shown. If it has changed since,
    nothing is sent. None skips that check.
    """

    title: str
    text: str
    expected_recipients: int | None = None


@dataclass(frozen=True, slots=True)
class Audience:
    """The recipients of a message, and how many people are left out for each reason."""

    recipient_ids: list[str]
    skipped: Counter[search.SkipReason]
    unreachable: int
    """The recipients who have neither an account nor email."""


def find_audience(
    filters: Search, context: Context, session: ClientSession | None = None
) -> Audience:
    """Apply preferences and the daily limit to a result. Raises TooManyResults."""
    limit = search.MAX_RECIPIENTS
    people = context.store.office_messages.list_candidates(filters, limit + 1, session)
    if len(people) > limit:
        raise search.TooManyResults(most=limit)
    today = context.today
    recipients = []
    skipped: Counter[search.SkipReason] = Counter()
    for person in people:
        if reason := search.message_skip_reason(person, today):
            skipped[reason] += 1
        else:
            recipients.append(person)
    unreachable = sum(is_unclaimed(person) and not person["wants_email"] for person in recipients)
    return Audience([person["_id"] for person in recipients], skipped, unreachable)


def send_office_message(
    filters: Search, draft: MessageDraft, *, actor: Identity, context: Context
) -> OfficeMessage:
    """Send the message to everyone or no one. A retry returns the original.

    Raises TooManyResults, NoRecipients, RecipientsChanged, RoleNotYours.
    """
    store = context.store
    message_id = command_id()
    sender = store.people.get_actor(actor.volunteer_id)
    organisation = store.organisations.get(sender["organisation_id"])["name"]

    def work(session: ClientSession) -> OfficeMessage:
        if existing := store.office_messages.find(message_id, session):
            return existing
        audience = find_audience(filters, context, session)
        ids = audience.recipient_ids
        if not ids:
            raise search.NoRecipients()
        if draft.expected_recipients not in (None, len(ids)):
            raise search.RecipientsChanged(count=len(ids))
        message = OfficeMessage(
            _id=message_id,
            title=draft.title,
            text=draft.text,
            sent_by=actor.volunteer_id,
            sent_at=context.clock(),
            recipients=len(ids),
            unreachable=audience.unreachable,
            skipped=dict(audience.skipped),
        )
        store.office_messages.increment_received(ids, context.today, session)
        store.office_messages.insert(message, _build_events(message, organisation, ids), session)
        store.accesses.record(actor.volunteer_id, ids, "message", message["sent_at"], session)
        return message

    return store.transaction(work)


def _build_events(message: OfficeMessage, organisation: str, ids: list[str]) -> list[OutboxEntry]:
    data = {
        "message_id": message["_id"],
        "title": message["title"],
        "message": message["text"],
        "organisation": organisation,
    }
    return pack_events(
        new_event(
            CONTRACTS[OfficeMessageSent.type],
            message["_id"],
            {**data, "volunteer_id": volunteer_id},
            event_id=new_id(),
            at=message["sent_at"],
            request_id=request_id.get(),
        )
        for volunteer_id in ids
    )


def replicate_service(events: Sequence[Event], *, context: Context) -> None:
    """Apply the events. The latest state wins, so order and duplicates do not matter."""
    store = context.store
    records = context.store.service_records
    states = []
    for event in events:
        if event["type"] == CoursePassed.type:
            store.transaction(partial(records.save_pass, event["data"]))
        elif event["type"] in (ProfilesMerged.type, ProfilesSeparated.type):
            # Move the replicated records to the profile that now holds them.
            store.merges.follow([event["data"]["volunteer_id"]])
        elif event["type"] in (TrainingRevoked.type, TrainingReinstated.type):
            revoked = event["type"] == TrainingRevoked.type
            store.transaction(partial(records.save_decision, event["data"], revoked=revoked))
        elif event["type"] in (EarlierHoursCredited.type, EarlierHoursReversed.type):
            states += _imported_credits(event)
        else:
            states.append(_attendance_credit(event, context.zone))
    for start in range(0, len(states), _CREDITS_PER_TRANSACTION):
        batch = states[start : start + _CREDITS_PER_TRANSACTION]
        store.transaction(partial(records.save_credits, batch))


def _attendance_credit(event: Event, zone: tzinfo) -> Credit:
    """Date the credit by its local check-in day, as certificates do."""
    data = event["data"]
    day = datetime.fromisoformat(data["check_in_at"]).astimezone(zone).date()
    return {
        "_id": data["attendance_id"],
        "volunteer_id": data["volunteer_id"],
        "journal_id": data["journal_id"],
        "day": day.isoformat(),
        "minutes": data["minutes"],
        "imported": False,
    }


def _imported_credits(event: Event) -> list[Credit]:
    return [
        {
            # A journal id is "<entry id>-<number>", so a reversal replaces its credit here.
            "_id": entry["journal_id"].rpartition("-")[0],
            "volunteer_id": event["data"]["volunteer_id"],
            "journal_id": entry["journal_id"],
            "day": entry["date"],
            "minutes": entry["minutes"],
            "imported": True,
        }
        for entry in event["data"]["entries"]
    ]
