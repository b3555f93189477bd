"""Honours and trainings, which are kept of a person beside her hours (order 67, articles 8 and 9).

What was recorded in error is revoked, and kept.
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
    must_be_possible,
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
from shared.storage.repeats import is_repeat

WHO = Field(name="volunteer_id", zh="志愿者", en="volunteer", kind="person")
WHY = Field(
    name="reason", zh="撤销的理由", en="why it is revoked", least=2, most=500,
    hint=("本人会看到；记录和理由会保留。", "She reads it; the record is kept with it."),
)  # fmt: skip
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
ALIKE: dict[str, Any] = {
    "states": {"stands": ("有效", "Valid"), "revoked": ("已撤销", "Revoked")},
    "reads": "organiser",
    "waits": False,
    "missing": NoSuchRecord,
    "settled": AlreadyRevoked,
}


def revoking(then: Callable[[Case], None] | None = None) -> tuple[Step, ...]:
    """The one step there is about what was recorded."""
    never = {"volunteer_id": AboutOneself}
    return (Step("revoke", "撤销", "Revoke", to="revoked", never=never, asks=(WHY,), then=then),)


def whom(case: Case) -> Document:
    """Whom it is about. Raises AboutOneself, NoSuchVolunteer."""
    who = case.typed["volunteer_id"]
    if who == case.by.volunteer_id:
        raise AboutOneself(field="volunteer_id")
    person: Document | None = case.context.store.copies.person(who)
    if person is None:
        raise NoSuchVolunteer(field="volunteer_id")
    return person


def records_of(
    kind: Kind, volunteer_id: str, cursor: str | None, limit: int, *, by: Identity, context: Context
) -> dict[str, Any]:
    """{items, next_cursor}: the latest first, also those revoked; for herself and the coordinators
    of her organisation. Raises NoSuchVolunteer, OutOfScope, CursorInvalid."""
    authorise_read(volunteer_id, by, context=context)
    return rows_of(kind, context).page({"volunteer_id": volunteer_id}, cursor, limit)


def _award(case: Case) -> None:
    """Raises OutOfScope, DateImpossible, and what ``whom`` raises."""
    person, typed = whom(case), case.typed
    case.by.must_reach("coordinator", person["organisation_path"])
    must_be_possible(date.fromisoformat(typed["date"]), case.today)
    home = case.context.store.copies.organisation(person["organisation_id"]) or {}
    case.record |= {
        "organisation_id": person["organisation_id"],
        "organisation_path": person["organisation_path"],
        "unit": typed["unit"] or home.get("name", ""),
    }
    case.tell(HonourAwarded, **_told(case.record))


def _tell_revoked(case: Case) -> None:
    case.tell(HonourRevoked, **_told(case.record), reason=case.record["revoked"]["reason"])


def _told(row: Record) -> dict[str, Any]:
    names = ("volunteer_id", "title", "unit", "date", "organisation_id", "organisation_path")
    told = {"honour_id": row["_id"], **{name: row[name] for name in names}}
    return {**told, "level": row.get("level")}


def _revoke_training(case: Case) -> None:
    case.record["reinstated"] = None
    _publish_decision(case, TrainingRevoked)


def _reinstate_training(case: Case) -> None:
    """Undo the office's revocation. A pass that the attendance does not support stays lapsed."""
    if lapsed := case.record.get("lapsed"):
        case.record |= {"status": "revoked", "revoked": lapsed}
    _publish_decision(case, TrainingReinstated)


def _check_revoked_by_office(record: Record, _by: Identity, _context: Context) -> None:
    if not (record.get("revoked") or {}).get("by") and not is_repeat(record):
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
    asks=(replace(WHY, zh="恢复的理由", en="why it is reinstated"),),
    then=_reinstate_training,
    mark="reinstated",
    undo=True,
)
HONOURS = Kind(
    "honour",
    ("荣誉", "Honours"),
    "honours",
    fields=(
        WHO,
        _TITLE,
        _DATE,
        Field(
            name="unit", zh="授予单位", en="who gave it", least=1, most=100, needed=False,
            blank=None, filled=True, hint=("不填即本人所在组织。", "Left empty: her organisation."),
        ),
        Field(
            name="level", zh="级别", en="level", kind="choice", choices=LEVELS, needed=False,
            blank=None, about="Of who gave it.",
        ),
    ),
    steps=revoking(_tell_revoked),
    begin=_award,
    **ALIKE,
)  # fmt: skip
TRAININGS = Kind(
    "training",
    ("培训", "Trainings"),
    "trainings",
    fields=(
        replace(WHO, asked=False),
        replace(_TITLE, asked=False),
        Field(name="minutes", zh="时长", en="length", kind="minutes", asked=False),
        replace(_DATE, asked=False),
        Field(name="unit", zh="举办单位", en="who held it", asked=False),
        Field(name="content", zh="内容", en="content", asked=False),
    ),
    steps=(*revoking(_revoke_training), _REINSTATE),
    about=(
        "撤销课程的培训记录，其授予的资格同时失效，直到人工恢复。",
        "Revoking a course's training also withdraws its qualification, until it is reinstated.",
    ),
    files="organiser",
    **ALIKE,
)  # fmt: skip


def record_training(
    typed: Mapping[str, Any], volunteer_ids: Sequence[str], *, by: Identity, context: Context
) -> list[Document]:
    """Return a record for each participant, in their order; all are written or none.

    Raises NoSuchOrganisation, NoSuchVolunteer, OutOfScope, AboutOneself, DateImpossible.
    """
    copies, rows, at = context.store.copies, rows_of(TRAININGS, context), context.clock()
    home = copies.known_organisation(typed["organisation_id"])
    by.must_reach("organiser", home["path"])
    people = copies.people(volunteer_ids)
    for place, one in enumerate(volunteer_ids):
        if one not in people:
            raise NoSuchVolunteer(field=f"volunteer_ids.{place}")
        by.must_reach("organiser", people[one]["organisation_path"])
    if by.volunteer_id in people:
        raise AboutOneself(field="volunteer_ids")
    must_be_possible(date.fromisoformat(typed["date"]), context.today)
    same = {**typed, "organisation_path": home["path"], "unit": typed["unit"] or home["name"]}
    same |= {"by": by.volunteer_id, "at": at, "revoked": None, "status": TRAININGS.first}
    command = command_id()
    keys = {id_from(command, one): one for one in volunteer_ids}

    def write(session: ClientSession) -> list[Document]:
        if before := rows.some([*keys], session):
            return sorted(before, key=lambda row: [*keys].index(row["_id"]))
        made = [{"_id": key, "volunteer_id": one, **same} for key, one in keys.items()]
        rows.add_all(made, session)
        return made

    done: list[Document] = context.store.transaction(write)
    return done
