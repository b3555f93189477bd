"""Visits (走访) to a family, or to a village under a pairing.

A visit that is created with an outcome is only recorded. One created without is timed: it runs
until the volunteer ends it, and can earn hours.

A visit with the outcome "seen" is a meeting, and updates the last visit of the family and of the
pairing.
"""

from dataclasses import replace
from functools import partial
from typing import NamedTuple

from services.registers.casework.families.cases.concerns import (
    CONCERN,
    KEEP_FROM,
    WORRIES,
    concern_of,
    pass_on_concern,
)
from services.registers.casework.families.cases.families import (
    FAMILIES,
    FAMILY_LINK,
    PAIRINGS,
    visitable_pairings,
)
from services.registers.casework.families.cases.fields import FAMILY, update_last_seen
from services.registers.casework.families.cases.policy import (
    CHILD_RETENTION,
    DAY,
    LocalPolicy,
    local_organisations,
    open_case,
)
from services.registers.casework.families.cases.visit_hours import (
    CONFIRM,
    CORRECT,
    END,
    MINUTES,
    OUTCOME,
    REJECT,
    RESTORE,
    TIMES,
    VISIT_NOTE,
    VOID_VISIT,
    WITHHOLD,
)
from services.registers.casework.families.cases.visitors import MemberNotConfirmed, Visitor
from services.registers.casework.families.domain import MAX_LENGTH, check_past, whole_minute
from services.registers.context import Context
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import visit_rows
from shared.cases import (
    SYSTEM,
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseLink,
    CasePage,
    CaseRepository,
    CaseType,
    CaseView,
    FormGroup,
    Layout,
    ListColumn,
    Record,
)
from shared.cases.refusals import FieldMissing, UnknownLinkedCase
from shared.refusal import Conflict, Forbidden
from shared.security.auth import Identity

_SAME_MEETING = ("family_id", "pairing_id", "volunteer_id", "day")


class VisitAlreadyRecorded(Conflict):
    zh = "您当天的这次走访已有记录（{number}）。如需更改，请先作废原记录。"
    en = "You have already recorded this visit for that day ({number}). To change it, void it."


class VisitInProgress(Conflict):
    zh = "您有一次走访尚未结束（{number}），请先结束。"
    en = "You have a visit in progress ({number}). End it first."


class NotYourPairing(Forbidden):
    zh = "只有与该户结对、且符合走访条件的志愿者本人，才能点“开始走访”。"
    en = "Only a paired volunteer who is cleared to visit can start a timed visit."


class VisitPolicy(LocalPolicy):
    """Volunteers record and read their own visits for as long as they may visit."""

    create_role = "volunteer"
    owner_field = "volunteer_id"

    def rules(self, caller: Caller) -> AccessRules:
        rules = super().rules(caller)
        if not (ids := _pairing_ids(caller)):
            return rules
        own = {"pairing_id": {"$in": ids}, "volunteer_id": {"$in": caller.person_ids}}
        return replace(rules, content=[*rules.content, own])

    def check_create(self, caller: Caller, record: Record) -> None:
        if record["pairing_id"] not in _pairing_ids(caller):
            self.check_edit(caller, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        """Higher levels decide on hours too, as a village may have only one coordinator."""
        path = caller.context.store.replicas.path_of(record)
        # The visitor's own transitions need only the access that ``rules`` gives.
        if role != "volunteer" and not path.startswith(tuple(caller.paths(role))):
            self.check_edit(caller, record)


def _pairing_ids(caller: Caller) -> list[str]:
    return [pairing["_id"] for pairing in visitable_pairings(caller.holder_id, caller.context)]


def _create_visit(change: CaseChange) -> None:
    record = change.record
    by = change.by
    by.require_powers()  # other people's data needs a full sign-in with the password
    record |= {"volunteer_id": by.volunteer_id, "day": record.get("day") or str(change.today)}
    check_past(record["day"], change.today, "day")
    _check_not_waiting(change)
    if record.get("pairing_id"):
        visited = open_case(change, PAIRINGS, "pairing_id")
        is_local = visited["organisation_id"] in local_organisations(by, change.context)
        if not is_local and (error := Visitor(by.volunteer_id, change.context).obstacle(visited)):
            raise error
        if record.get("family_id") not in (None, visited["family_id"]):
            raise UnknownLinkedCase(field="family_id")
        record |= {name: visited[name] for name in ("family_id", "village_id")}
    elif record.get("family_id"):
        visited = open_case(change, FAMILIES, "family_id")
        # Link the caller's own pairing, if she has one. A local coordinator needs none.
        own = visitable_pairings(by.holder_id, change.context)
        ids = (pairing["_id"] for pairing in own if pairing["family_id"] == visited["_id"])
        record["pairing_id"] = next(ids, None)
    else:
        raise FieldMissing(field="family_id")
    record["has_children"] = visited["has_children"]
    change.move_to(visited["organisation_id"])
    if "outcome" not in change.values:
        _start_timer(change)


def _check_not_waiting(change: CaseChange) -> None:
    """Explain to a team's unconfirmed member why the pairing cannot be used yet."""
    by = change.by
    pairing_id = change.record.get("pairing_id")
    context = change.context
    pairings = CaseRepository.joining(change, PAIRINGS)
    where = {"_id": pairing_id, **Visitor(by.volunteer_id, context).waiting_filter()}
    pairing = pairings.find_one(where, by=SYSTEM) if pairing_id else None
    if pairing and pairing["organisation_id"] not in local_organisations(by, context):
        raise MemberNotConfirmed


def list_waiting_teams(visitor: Visitor, context: Context) -> list[str]:
    """Return the names of the teams in whose pairings the volunteer awaits confirmation."""
    pairings = CaseRepository(PAIRINGS, context).iterate(visitor.waiting_filter(), by=SYSTEM)
    teams = context.store.replicas.teams({pairing["team_id"] for pairing in pairings})
    return sorted(team["name"] for team in teams.values())


def has_suspended_pairing(visitor: Visitor, context: Context) -> bool:
    """Return whether a pairing of the volunteer awaits confirmation since she left a role."""
    filters = visitor.suspended_filters()
    return bool(filters) and CaseRepository(PAIRINGS, context).exists({"$or": filters}, by=SYSTEM)


def start_visit(pairing_id: str, *, by: Identity, context: Context) -> CaseView:
    """Start a timed visit. It gets its outcome when it ends."""
    return CaseRepository(VISITS, context).create({"pairing_id": pairing_id}, by=by)


def _start_timer(change: CaseChange) -> None:
    own = visitable_pairings(change.by.holder_id, change.context)
    if change.record["pairing_id"] not in (pairing["_id"] for pairing in own):
        raise NotYourPairing
    _check_none_running(change, {})
    untimed = {**_other_meetings(change.record, *_SAME_MEETING), "started_at": None}
    if other := CaseRepository.joining(change, VISITS).find_one(untimed, by=SYSTEM):
        raise VisitAlreadyRecorded(number=other["number"])
    change.record |= {"status": "running", "started_at": whole_minute(change.at)}


def _check_none_running(change: CaseChange, where: Record) -> None:
    """Raise VisitInProgress if the caller has a running visit that matches ``where``.

    Concurrent creations cannot both pass, because they conflict on the next record number.
    """
    running = {
        "volunteer_id": {"$in": Visitor(change.by.volunteer_id, change.context).ids},
        "status": "running",
        # A visit left running for over eight hours no longer blocks a new one.
        "at": {"$gte": change.at - MAX_LENGTH},
        **where,
    }
    if other := CaseRepository.joining(change, VISITS).find_one(running, by=change.by):
        raise VisitInProgress(number=other["number"])


def _save_visit(change: CaseChange) -> None:
    record = change.record
    if not change.before:
        _record_once(change)
    replace_fact_rows(change, visit_rows(record))
    day = _day_seen(record)
    for case_type, field in ((FAMILIES, "family_id"), (PAIRINGS, "pairing_id")):
        if record[field] and day != _day_seen(change.before):
            latest = _last_visit(change, field, day)
            cases = CaseRepository.joining(change, case_type)
            cases.update(record[field], partial(_set_last_visit, latest), by=SYSTEM)


def _day_seen(visit: Record) -> str:
    """Return the day of a meeting, or "" for any other visit. "" sorts before every day."""
    return visit["day"] if visit.get("outcome") == "seen" and visit["status"] != "void" else ""


def _other_meetings(record: Record, *same: str) -> Record:
    where = {"_id": {"$ne": record["_id"]}, "outcome": "seen", "status": {"$ne": "void"}}
    return where | {name: record[name] for name in same}


def _record_once(change: CaseChange) -> None:
    """Refuse a second record of the same meeting, and pass any concern on to the rights desk.

    A second record with a concern is saved as void instead, so that the concern is not lost.
    """
    record = change.record
    visits = CaseRepository.joining(change, VISITS)
    where = _other_meetings(record, *_SAME_MEETING)
    if record.get("outcome") == "seen" and not concern_of(record):
        _check_none_running(change, {"pairing_id": record["pairing_id"]})
    if record.get("outcome") == "seen" and (other := visits.find_one(where, by=SYSTEM)):
        if not concern_of(record):
            raise VisitAlreadyRecorded(number=other["number"])
        record["status"] = "void"
    pass_on_concern(change)


def _last_visit(change: CaseChange, field: str, day: str) -> str:
    """Return the latest day of a visit in person. Visits may be recorded in any order."""
    visits = CaseRepository.joining(change, VISITS)
    others = _other_meetings(change.record, field)
    # ``find_one`` does not sort by day, so repeat until no later meeting remains.
    while later := visits.find_one({**others, "day": {"$gt": day}}, by=SYSTEM):
        day = later["day"]
    return day


def _set_last_visit(day: str, change: CaseChange) -> None:
    change.record["last_visit"] = day
    update_last_seen(change.record)


VISITS = CaseType(
    "visit",
    ("走访记录", "Visits"),
    "visits",
    confidential=True,
    number_prefix="访",
    policy=VisitPolicy(),
    retention=replace(CHILD_RETENTION, closed_in=("recorded", "confirmed", "rejected")),
    fields=(
        replace(FAMILY, required=False, has_alternative=True),
        CaseField(name="pairing_id", zh="结对", en="pairing", kind="case", required=False),
        CaseField(name="volunteer_id", zh="走访人", en="visitor", kind="person", computed=True),
        DAY,
        *(replace(field, computed=True) for field in (*TIMES, MINUTES)),
        OUTCOME,
        WORRIES,
        VISIT_NOTE,
        CONCERN,
        KEEP_FROM,
    ),
    links={**FAMILY_LINK, "pairing_id": CaseLink(PAIRINGS, "/desk/pairings")},
    list_fields=("day", "outcome", "volunteer_id", "worries"),
    layout=Layout(
        columns=(
            "family_id",
            ListColumn("day", ("走访日期", "Visited on")),
            ListColumn("outcome", note="worries"),
            "volunteer_id",
            "organisation",
            "status",
        ),
        heading=("family_id",),
        lead=("note", "outcome", "worries"),
        omitted=("day", "started_at", "ended_at", "minutes"),
        form_groups=(
            FormGroup(
                ("填写详情（如对方需要帮助、有危险）", "Needs help, in danger, or add notes"),
                ("day", "worries", "note", "concern", "keep_from"),
            ),
        ),
    ),
    states={
        "recorded": ("已记录", "Recorded"),
        "running": ("未结束", "Not ended"),
        "ended": ("时长待确认", "Awaiting confirmation"),
        "confirmed": ("时长已确认", "Hours confirmed"),
        "rejected": ("时长已驳回", "Hours rejected"),
        "void": ("已作废", "Void"),
    },
    transitions=(END, CONFIRM, CORRECT, REJECT, VOID_VISIT, WITHHOLD, RESTORE),
    on_create=_create_visit,
    on_save=_save_visit,
    description=(
        "记录每次走访的时间和情况。",
        "Record when each visit took place and what the visitor found.",
    ),
)


class OwnVisits(NamedTuple):
    """A volunteer's current pairings, their running visits, and a page of all their visits."""

    pairings: list[CaseView]
    running: list[CaseView]
    page: CasePage


def list_own_visits(
    visitor: Visitor, cursor: str | None, *, by: Identity, context: Context
) -> OwnVisits:
    pairings = [
        pairing
        for where in visitor.pairing_filters()
        for pairing in CaseRepository(PAIRINGS, context).iterate(where, by=by)
    ]
    visits = CaseRepository(VISITS, context)
    own = {"volunteer_id": {"$in": visitor.ids}}
    running = [*visits.iterate({**own, "status": "running"}, by=by)]
    return OwnVisits(pairings, running, visits.page(by=by, where=own, cursor=cursor))
