"""The fields, rules and listing that honours, training records and evaluations share.

A record made in error is revoked, not deleted. The stored status "stands" means valid.
"""

from collections.abc import Callable
from typing import Any

from services.hours.benefits.recognition.domain import (
    EVALUATION_TEXTS,
    AboutOneself,
    AlreadyRevoked,
    NoSuchRecord,
)
from services.hours.benefits.recognition.store import Records
from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.ledger.views import clean_records
from services.hours.core.replicas.domain import NoSuchVolunteer
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CasePage,
    CaseRepository,
    CaseType,
    RolePolicy,
    Transition,
)
from shared.replicas.merges import UNREPEATED
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.mongo import Document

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
TITLE_FIELD = CaseField(name="title", zh="名称", en="title", minimum=1, maximum=100)
DATE_FIELD = CaseField(
    name="date",
    zh="日期",
    en="date",
    kind="date",
    about="YYYY-MM-DD. An imported record may have only a month (YYYY-MM) or a year (YYYY).",
)
RECORD_OPTIONS: dict[str, Any] = {
    "states": {"stands": ("有效", "Valid"), "revoked": ("已撤销", "Revoked")},
    "hides_initial_state": True,
    "list_filter": UNREPEATED,
    "not_found_error": NoSuchRecord,
    "wrong_state_error": AlreadyRevoked,
}


def record_policy(create_role: str) -> RolePolicy:
    return RolePolicy(create_role=create_role, read_role="organiser", owner_field="volunteer_id")


def revocation_transitions(
    get_kind: Callable[[], CaseType],
    on_apply: Callable[[CaseChange], None] | None = None,
    reason: CaseField = REASON,
) -> tuple[Transition, ...]:
    """Return the transitions common to these records: revocation only.

    It also revokes the records that repeat this one, as they are shown as one.
    """

    def revoke(change: CaseChange) -> None:
        if on_apply:
            on_apply(change)
        records = Records(change.context.store.database, change.collection)
        repository = CaseRepository(get_kind(), change.context, change.session)
        for key in records.list_repeat_ids(change.record, change.session):
            repository.apply(key, "revoke", change.values, by=change.principal)

    return (
        Transition(
            "revoke",
            "撤销",
            "Revoke",
            target="revoked",
            barred={"volunteer_id": AboutOneself},
            inputs=(reason,),
            on_apply=revoke,
        ),
    )


def get_subject(change: CaseChange, kind: str = "") -> Document:
    """Return the volunteer the record is about.

    Nobody may record something about herself, unless ``kind`` is given and she has no colleague who
    could. That decision is then logged under ``kind`` and marked on ``change.record``. Raises
    AboutOneself, NoSuchVolunteer.
    """
    volunteer_id = change.values["volunteer_id"]
    person: Document | None = change.context.store.replicas.person(volunteer_id)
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
    page = CaseRepository(kind, context).page(by=SYSTEM, where=where, cursor=cursor, limit=limit)
    if volunteer_id == by.volunteer_id:
        page["items"] = clean_records(page["items"], context, EVALUATION_TEXTS)
    return page
