"""A volunteer's honours and training records (Order 67, articles 8 and 9).

A record made in error is revoked, not deleted.

A training record is either entered by staff or created by passing a course, in which case its
``by`` is "". A course's record has lapsed if the attendance no longer suffices to pass. That
counts as revoked, with an empty ``revoked.by``, and the office cannot reinstate it. The stored
status "stands" means valid.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.access.views import authorise_read
from services.hours.context import Context
from services.hours.ledger.domain.merges import origin_field
from services.hours.recognition.domain import (
    AboutOneself,
    AlreadyRevoked,
    NoSuchRecord,
    NotRevoked,
    validate_record_date,
)
from services.hours.replicas.domain import NoSuchVolunteer
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CasePage,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.conditions import birth_conditions, lifetime_conditions, require
from shared.contracts.hours_rewards import (
    HonourAwarded,
    HonourRevoked,
    TrainingDecision,
    TrainingReinstated,
    TrainingRevoked,
)
from shared.ids import command_id, id_from
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry
from shared.time.periods import first_day

VOLUNTEER_FIELD = CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person")
REASON = CaseField(
    name="reason",
    zh="撤销理由",
    en="reason for revoking",
    minimum=2,
    maximum=500,
    hint=(
        "志愿者会看到理由，原记录保留备查。",
        "The volunteer will see this. The record and the reason are kept.",
    ),
)
_TITLE = CaseField(name="title", zh="名称", en="title", minimum=1, maximum=100)
LEVELS = {
    "village": ("村", "Village"),
    "town": ("镇", "Town"),
    "county": ("县", "County"),
    "city": ("市", "City"),
    "province": ("省", "Province"),
    "nation": ("国家", "National"),
}
_DATE = CaseField(
    name="date",
    zh="日期",
    en="date",
    kind="date",
    about="YYYY-MM-DD. An imported record may have only a month (YYYY-MM) or a year (YYYY).",
)
RECORD_OPTIONS: dict[str, Any] = {
    "states": {"stands": ("有效", "Valid"), "revoked": ("已撤销", "Revoked")},
    "not_found_error": NoSuchRecord,
    "wrong_state_error": AlreadyRevoked,
}


def record_policy(create_role: str) -> RolePolicy:
    return RolePolicy(create_role=create_role, read_role="organiser", owner_field="volunteer_id")


def revocation_transitions(
    on_apply: Callable[[CaseChange], None] | None = None,
    reason: CaseField = REASON,
) -> tuple[Transition, ...]:
    """Return the transitions common to these records: revocation only."""
    return (
        Transition(
            "revoke",
            "撤销",
            "Revoke",
            target="revoked",
            barred={"volunteer_id": AboutOneself},
            inputs=(reason,),
            on_apply=on_apply,
        ),
    )


def get_subject(change: CaseChange, kind: str = "") -> Document:
    """Return the volunteer the record is about.

    Nobody may record something about herself, unless ``kind`` is given and she has no colleague who
    could. That decision is then logged under ``kind`` and marked on ``change.record``. Raises
    AboutOneself, NoSuchVolunteer.
    """
    volunteer_id = change.values["volunteer_id"]
    person: Document | None = change.context.store.copies.person(volunteer_id)
    if change.principal != SYSTEM and volunteer_id == change.by.volunteer_id:
        refusal = AboutOneself(field="volunteer_id")
        if not (kind and person):
            raise refusal
        waiver = waive(refusal, change.by, person["organisation_path"], change.context)
        change.record |= decide_alone(waiver, kind, change.record["_id"], change.session)
    if person is None:
        raise NoSuchVolunteer(field="volunteer_id")
    return person


def list_records(
    kind: CaseType,
    volunteer_id: str,
    cursor: str | None,
    limit: int,
    *,
    by: Identity,
    context: Context,
) -> CasePage:
    """Return a page {items, next_cursor} of records, newest first, including revoked ones.

    Readable by the volunteer and their organisation's coordinators. Raises NoSuchVolunteer,
    OutOfScope, CursorInvalid.
    """
    authorise_read(volunteer_id, by, context=context)
    # Access follows the volunteer here, whichever organisation made each record.
    where = {"volunteer_id": volunteer_id}
    return CaseRepository(kind, context).page(by=SYSTEM, where=where, cursor=cursor, limit=limit)


def _award(change: CaseChange) -> None:
    """Validate a new honour and publish HonourAwarded.

    Raises OutOfScope, DateImpossible, DatedBeforeBirth, AboutOneself, NoSuchVolunteer.
    """
    person = get_subject(change, "honours")
    values = change.values
    if change.principal != SYSTEM:  # the system records the results of award rounds
        change.by.must_reach("coordinator", person["organisation_path"])
        validate_record_date(first_day(values["date"]), change.today)
        require(birth_conditions(person, values["date"], "date"))
    organisation = change.context.store.copies.organisation(person["organisation_id"]) or {}
    change.record |= {
        "organisation_id": person["organisation_id"],
        "organisation_path": person["organisation_path"],
        "unit": values["unit"] or organisation.get("name", ""),
    }
    change.publish(HonourAwarded, **honour_event_data(change.record))


def _publish_honour_revoked(change: CaseChange) -> None:
    change.publish(
        HonourRevoked,
        **honour_event_data(change.record),
        reason=change.record["revoked"]["reason"],
    )


def honour_event_data(row: Record) -> dict[str, Any]:
    names = ("volunteer_id", "title", "unit", "date", "organisation_id", "organisation_path")
    data = {"honour_id": row["_id"], **{name: row[name] for name in names}}
    return {**data, "level": row.get("level"), **origin_field(row)}


def _revoke_training(change: CaseChange) -> None:
    change.record["reinstated"] = None
    _publish_decision(change, TrainingRevoked)


def _reinstate_training(change: CaseChange) -> None:
    """Undo the office's revocation. A pass that the attendance does not support stays lapsed."""
    if lapsed := change.record.get("lapsed"):
        change.record |= {"status": "revoked", "revoked": lapsed}
    _publish_decision(change, TrainingReinstated)


def _check_revoked_by_office(record: Record, _by: Identity, _context: Context) -> None:
    """Raise NotRevoked unless staff revoked the record, or this request already reinstated it."""
    if not (record.get("revoked") or {}).get("by") and not is_retry(record):
        raise NotRevoked()


def _publish_decision(change: CaseChange, contract: type[TrainingDecision]) -> None:
    """Publish a decision on a course's training, with the record's next decision number."""
    record = change.record
    if record["by"]:  # recorded by hand, so no qualification depends on it
        return
    record["decision"] = record.get("decision", 0) + 1
    data = {name: record[name] for name in ("volunteer_id", "title", "decision")}
    change.publish(contract, **data, training_id=record["_id"], reason=change.values["reason"])


_TRAINING_REASON = replace(
    REASON,
    hint=(
        "志愿者会看到理由，原记录保留备查。课程授予的资格同时失效，恢复此记录后才重新有效。",
        (
            "The volunteer will see this. The record and the reason are kept. "
            "A qualification from the course is withdrawn too, until it is reinstated."
        ),
    ),
)
_REINSTATE = Transition(
    "reinstate",
    "恢复",
    "Reinstate",
    target="stands",
    sources=("revoked",),
    barred={"volunteer_id": AboutOneself},
    guard=_check_revoked_by_office,
    inputs=(replace(REASON, zh="恢复理由", en="reason for reinstating"),),
    on_apply=_reinstate_training,
    stored_as="reinstated",
    reopens=True,
)
HONOURS = CaseType(
    "honour",
    ("已获荣誉", "Honours received"),
    "honours",
    noun=("荣誉", "honour"),
    fields=(
        VOLUNTEER_FIELD,
        _TITLE,
        _DATE,
        CaseField(
            name="unit",
            zh="授予单位",
            en="awarded by",
            minimum=1,
            maximum=100,
            required=False,
            blank=None,
            has_default=True,
            hint=("不填则为志愿者所在的组织。", "Leave blank to use the volunteer's organisation."),
        ),
        CaseField(
            name="level",
            zh="级别",
            en="level",
            kind="choice",
            choices=LEVELS,
            required=False,
            blank=None,
            about="The level of the awarding body.",
        ),
    ),
    layout=Layout(
        columns=(
            "volunteer_id",
            ListColumn("title", ("荣誉名称", "Honour")),
            "level",
            "unit",
            ListColumn("date", ("授予日期", "Awarded on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("title", "unit"),
    ),
    transitions=revocation_transitions(_publish_honour_revoked),
    policy=record_policy("coordinator"),
    on_create=_award,
    **RECORD_OPTIONS,
    description=(
        "志愿者因志愿服务获得的表彰奖励。",
        "Honours that volunteers have received for their service.",
    ),
)
TRAININGS = CaseType(
    "training",
    ("培训", "Training"),
    "trainings",
    noun=("培训记录", "training record"),
    fields=(
        replace(VOLUNTEER_FIELD, computed=True),
        replace(_TITLE, computed=True),
        CaseField(name="minutes", zh="时长", en="duration", kind="minutes", computed=True),
        replace(_DATE, computed=True),
        CaseField(name="unit", zh="举办单位", en="provider", computed=True),
        CaseField(name="content", zh="内容", en="content", computed=True),
    ),
    layout=Layout(
        columns=(
            "volunteer_id",
            ListColumn("title", ("培训名称", "Training")),
            "unit",
            "minutes",
            ListColumn("date", ("培训日期", "Held on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("title", "content"),
    ),
    transitions=(*revocation_transitions(_revoke_training, _TRAINING_REASON), _REINSTATE),
    description=("志愿者参加过的培训。", "The training that volunteers have completed."),
    policy=record_policy("organiser"),
    **RECORD_OPTIONS,
)


def record_training(
    values: Mapping[str, Any], volunteer_ids: Sequence[str], *, by: Identity, context: Context
) -> list[Document]:
    """Create a training record for each participant atomically; return them in input order.

    Raises NoSuchOrganisation, NoSuchVolunteer, OutOfScope, AboutOneself, DateImpossible.
    """
    copies = context.store.copies
    organisation = copies.known_organisation(values["organisation_id"])
    by.must_reach("organiser", organisation["path"])
    people = copies.people(volunteer_ids)
    for index, volunteer_id in enumerate(volunteer_ids):
        if volunteer_id not in people:
            raise NoSuchVolunteer(field=f"volunteer_ids.{index}")
        by.must_reach("organiser", people[volunteer_id]["organisation_path"])
    waiver = None
    if by.volunteer_id in people:
        # ``waive`` raises this error unless the caller is a coordinator with no colleague to do it.
        waiver = waive(AboutOneself(field="volunteer_ids"), by, organisation["path"], context)
    validate_record_date(first_day(values["date"]), context.today)
    for person in people.values():
        require(lifetime_conditions(person, values["date"]))
    common = {
        **values,
        "organisation_path": organisation["path"],
        "unit": values["unit"] or organisation["name"],
    }
    command = command_id()

    def write(session: ClientSession) -> list[Document]:
        trainings = CaseRepository(TRAININGS, context, session)
        own_id = id_from(command, by.volunteer_id)
        if waiver and not trainings.count({"_id": own_id}, by=SYSTEM):  # not on a retry
            decide_alone(waiver, "trainings", own_id, session)
        return [
            trainings.create(
                {**common, "volunteer_id": volunteer_id},
                by=by,
                case_id=id_from(command, volunteer_id),
            )
            for volunteer_id in dict.fromkeys(volunteer_ids)
        ]

    return context.store.transaction(write)
