"""A volunteer's training records (Order 67, article 8).

A record is either entered by staff or created by passing a course, in which case its ``by`` is "".
A course's record has ``lapsed`` if the attendance no longer suffices to pass. That counts as
revoked, with an empty ``revoked.by``, and the office cannot reinstate it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.benefits.recognition.cases.records import (
    DATE_FIELD,
    REASON,
    RECORD_OPTIONS,
    TITLE_FIELD,
    VOLUNTEER_FIELD,
    record_policy,
    revocation_transitions,
)
from services.hours.benefits.recognition.domain import (
    AboutOneself,
    NotRevoked,
    validate_record_date,
)
from services.hours.context import Context
from services.hours.core.replicas.domain import NoSuchVolunteer
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    Record,
    Transition,
)
from shared.conditions import lifetime_conditions, require
from shared.contracts.hours_rewards import (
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
TRAININGS: CaseType = CaseType(
    "training",
    ("培训", "Training"),
    "trainings",
    noun=("培训记录", "training record"),
    fields=(
        replace(VOLUNTEER_FIELD, computed=True),
        replace(TITLE_FIELD, computed=True),
        CaseField(name="minutes", zh="时长", en="duration", kind="minutes", computed=True),
        replace(DATE_FIELD, computed=True),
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
    transitions=(
        *revocation_transitions(lambda: TRAININGS, _revoke_training, _TRAINING_REASON),
        _REINSTATE,
    ),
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
    replicas = context.store.replicas
    organisation = replicas.known_organisation(values["organisation_id"])
    by.must_reach("organiser", organisation["path"])
    people = replicas.people(volunteer_ids)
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
