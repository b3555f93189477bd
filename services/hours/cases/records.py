"""A volunteer's honours and training records (Order 67, articles 8 and 9).

A record made in error is revoked, not deleted.

A case is one record in a submit-and-decide workflow (see shared.cases). Order 67 is China's
regulation on volunteer service records and certificates.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.refusals import NoSuchVolunteer
from services.hours.domain.rewards.records import (
    AboutOneself,
    AlreadyRevoked,
    NoSuchRecord,
    NotRevoked,
    validate_record_date,
)
from services.hours.views.access import authorise_read
from shared.auth import Identity
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.standing import rows_of
from shared.contracts.hours_rewards import (
    HonourAwarded,
    HonourRevoked,
    TrainingDecision,
    TrainingReinstated,
    TrainingRevoked,
)
from shared.ids import command_id, id_from
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

VOLUNTEER_FIELD = Field(name="volunteer_id", zh="志愿者", en="volunteer", kind="person")
REASON = Field(
    name="reason",
    zh="撤销的理由",
    en="reason for revoking",
    least=2,
    most=500,
    hint=(
        "本人会看到；记录和理由会保留。",
        "The volunteer will see this. The record and the reason are kept.",
    ),
)
_TITLE = Field(name="title", zh="名称", en="title", least=1, most=100)
LEVELS = {
    "village": ("村", "Village"),
    "town": ("镇", "Town"),
    "county": ("县", "County"),
    "city": ("市", "City"),
    "province": ("省", "Province"),
    "nation": ("国家", "National"),
}
_DATE = Field(name="date", zh="日期", en="date", kind="date")
RECORD_OPTIONS: dict[str, Any] = {
    "states": {"stands": ("有效", "Valid"), "revoked": ("已撤销", "Revoked")},
    "reads": "organiser",
    "waits": False,
    "missing": NoSuchRecord,
    "settled": AlreadyRevoked,
}


def revocation_steps(then: Callable[[Case], None] | None = None) -> tuple[Step, ...]:
    """Return the transitions common to these records: revocation only."""
    never = {"volunteer_id": AboutOneself}
    return (Step("revoke", "撤销", "Revoke", to="revoked", never=never, asks=(REASON,), then=then),)


def get_subject(case: Case) -> Document:
    """Return the volunteer the record is about.

    Raises AboutOneself (the caller is the subject), NoSuchVolunteer.
    """
    volunteer_id = case.typed["volunteer_id"]
    if volunteer_id == case.by.volunteer_id:
        raise AboutOneself(field="volunteer_id")
    person: Document | None = case.context.store.copies.person(volunteer_id)
    if person is None:
        raise NoSuchVolunteer(field="volunteer_id")
    return person


def list_records(
    kind: Kind, volunteer_id: str, cursor: str | None, limit: int, *, by: Identity, context: Context
) -> dict[str, Any]:
    """Return a page {items, next_cursor} of records, newest first, including revoked ones.

    Readable by the volunteer and their organisation's coordinators. Raises NoSuchVolunteer,
    OutOfScope, CursorInvalid.
    """
    authorise_read(volunteer_id, by, context=context)
    return rows_of(kind, context).page({"volunteer_id": volunteer_id}, cursor, limit)


def _award(case: Case) -> None:
    """Validate a new honour and publish HonourAwarded.

    Raises OutOfScope, DateImpossible, AboutOneself, NoSuchVolunteer.
    """
    person, values = get_subject(case), case.typed
    case.by.must_reach("coordinator", person["organisation_path"])
    validate_record_date(date.fromisoformat(values["date"]), case.today)
    organisation = case.context.store.copies.organisation(person["organisation_id"]) or {}
    case.record |= {
        "organisation_id": person["organisation_id"],
        "organisation_path": person["organisation_path"],
        "unit": values["unit"] or organisation.get("name", ""),
    }
    case.tell(HonourAwarded, **_honour_event_data(case.record))


def _publish_honour_revoked(case: Case) -> None:
    case.tell(
        HonourRevoked, **_honour_event_data(case.record), reason=case.record["revoked"]["reason"]
    )


def _honour_event_data(row: Record) -> dict[str, Any]:
    names = ("volunteer_id", "title", "unit", "date", "organisation_id", "organisation_path")
    data = {"honour_id": row["_id"], **{name: row[name] for name in names}}
    return {**data, "level": row.get("level")}


def _revoke_training(case: Case) -> None:
    case.record["reinstated"] = None
    _publish_decision(case, TrainingRevoked)


def _reinstate_training(case: Case) -> None:
    """Undo the office's revocation. A pass that the attendance does not support stays lapsed."""
    if lapsed := case.record.get("lapsed"):
        case.record |= {"status": "revoked", "revoked": lapsed}
    _publish_decision(case, TrainingReinstated)


def _check_revoked_by_office(record: Record, _by: Identity, _context: Context) -> None:
    if not (record.get("revoked") or {}).get("by") and not is_retry(record):
        raise NotRevoked()


def _publish_decision(case: Case, contract: type[TrainingDecision]) -> None:
    """Number and publish a decision on a course's training."""
    record = case.record
    if record["by"]:  # recorded by hand, so no qualification depends on it
        return
    record["decision"] = record.get("decision", 0) + 1
    data = {name: record[name] for name in ("volunteer_id", "title", "decision")}
    case.tell(contract, **data, training_id=record["_id"], reason=case.typed["reason"])


_REINSTATE = Step(
    "reinstate",
    "恢复",
    "Reinstate",
    to="stands",
    since=("revoked",),
    never={"volunteer_id": AboutOneself},
    may=_check_revoked_by_office,
    asks=(replace(REASON, zh="恢复的理由", en="reason for reinstating"),),
    then=_reinstate_training,
    mark="reinstated",
    undo=True,
)
HONOURS = Kind(
    "honour",
    ("荣誉", "Honours"),
    "honours",
    fields=(
        VOLUNTEER_FIELD,
        _TITLE,
        _DATE,
        Field(
            name="unit",
            zh="授予单位",
            en="awarded by",
            least=1,
            most=100,
            needed=False,
            blank=None,
            filled=True,
            hint=("不填即本人所在组织。", "Leave blank to use the volunteer's organisation."),
        ),
        Field(
            name="level",
            zh="级别",
            en="level",
            kind="choice",
            choices=LEVELS,
            needed=False,
            blank=None,
            about="The level of the awarding body.",
        ),
    ),
    steps=revocation_steps(_publish_honour_revoked),
    begin=_award,
    **RECORD_OPTIONS,
)
TRAININGS = Kind(
    "training",
    ("培训", "Training"),
    "trainings",
    noun=("培训记录", "training record"),
    fields=(
        replace(VOLUNTEER_FIELD, asked=False),
        replace(_TITLE, asked=False),
        Field(name="minutes", zh="时长", en="duration", kind="minutes", asked=False),
        replace(_DATE, asked=False),
        Field(name="unit", zh="举办单位", en="provider", asked=False),
        Field(name="content", zh="内容", en="content", asked=False),
    ),
    steps=(*revocation_steps(_revoke_training), _REINSTATE),
    about=(
        "撤销课程的培训记录，其授予的资格同时失效，直到人工恢复。",
        "Revoking a course's training also withdraws its qualification, until it is reinstated.",
    ),
    files="organiser",
    **RECORD_OPTIONS,
)


def record_training(
    typed: Mapping[str, Any], volunteer_ids: Sequence[str], *, by: Identity, context: Context
) -> list[Document]:
    """Create a training record for each participant atomically; return them in input order.

    Raises NoSuchOrganisation, NoSuchVolunteer, OutOfScope, AboutOneself, DateImpossible.
    """
    copies, rows, at = context.store.copies, rows_of(TRAININGS, context), context.clock()
    organisation = copies.known_organisation(typed["organisation_id"])
    by.must_reach("organiser", organisation["path"])
    people = copies.people(volunteer_ids)
    for index, volunteer_id in enumerate(volunteer_ids):
        if volunteer_id not in people:
            raise NoSuchVolunteer(field=f"volunteer_ids.{index}")
        by.must_reach("organiser", people[volunteer_id]["organisation_path"])
    if by.volunteer_id in people:
        raise AboutOneself(field="volunteer_ids")
    validate_record_date(date.fromisoformat(typed["date"]), context.today)
    common = {
        **typed,
        "organisation_path": organisation["path"],
        "unit": typed["unit"] or organisation["name"],
    }
    common |= {"by": by.volunteer_id, "at": at, "revoked": None, "status": TRAININGS.first}
    command = command_id()
    keys = {id_from(command, volunteer_id): volunteer_id for volunteer_id in volunteer_ids}

    def write(session: ClientSession) -> list[Document]:
        if existing := rows.find_many([*keys], session):
            return sorted(existing, key=lambda row: [*keys].index(row["_id"]))
        records = [
            {"_id": key, "volunteer_id": volunteer_id, **common}
            for key, volunteer_id in keys.items()
        ]
        rows.add_all(records, session)
        return records

    trainings: list[Document] = context.store.transaction(write)
    return trainings
