"""Pauses: after an allegation, a rights desk bars a volunteer from all home visits.

A pause follows the person across accounts. It is hidden from her, and from everyone whom its
sources exclude: the help requests and incidents that may hold the allegation. The desk is told once
of each return, which is a new, reinstated or merged account of hers.

A pause's ``organisation_id`` is its desk, and ``person_ids`` has the volunteer's accounts when it
was ordered.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from services.registers.casework.families.cases.policy import LOCAL_ORGANISATION, VOLUNTEER
from services.registers.casework.families.cases.screenings import ScreeningPolicy
from services.registers.casework.families.store import HAS_EXCLUSIONS
from services.registers.casework.rights_desk.cases.fields import EXCLUSION_FIELDS, EXCLUSION_LISTS
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from services.registers.casework.rights_desk.cases.pause_links import (
    accounts_of,
    concerns,
    load_accounts,
)
from services.registers.casework.rights_desk.cases.policy import exclusion_filters, own_desks
from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree, NoDesk
from services.registers.casework.rights_desk.domain.ties import deactivated_at
from services.registers.casework.rights_desk.store.desks import Accounts
from services.registers.casework.rights_desk.store.pauses import RETURNS, SOURCES
from services.registers.context import Context
from services.registers.core.case_forms.store import collections
from shared.cases import (
    SYSTEM,
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseLink,
    CaseRepository,
    CaseType,
    FormGroup,
    Layout,
    Record,
    Transition,
)
from shared.cases.fields import Options
from shared.cases.refusals import StepTaken
from shared.cases.schemas import REASON
from shared.contracts.registers import CaseAlert
from shared.contracts.registers_pauses import PausedVolunteerReturned, PauseMovedUp
from shared.security.auth import Identity

URL = "/desk/visit-pauses"
_SUBJECT_FIELDS = ("volunteer_id", "person_ids")
_LINKS = {
    "incident_id": CaseLink(INCIDENTS, "/desk/incidents"),
    "help_request_id": CaseLink(HELP_REQUESTS, "/desk/requests"),
}


class PausePolicy(ScreeningPolicy):
    """Only the pause's desk knows about it, and never the person concerned or anyone excluded."""

    def rules(self, caller: Caller) -> AccessRules:
        if not (caller.identity and (desk_ids := self.handled_organisations(caller))):
            return AccessRules()
        store = caller.context.store
        person = store.desks.person(caller.identity.volunteer_id)
        exclusions = exclusion_filters(person)
        return AccessRules(
            content=[{"organisation_id": {"$in": desk_ids}}],
            excluded=[
                *({name: {"$in": sorted(person.record_ids)}} for name in _SUBJECT_FIELDS),
                {SOURCES: {"$in": store.pauses.source_ids(exclusions)}},
                *exclusions,
            ],
        )

    def handled_organisations(self, caller: Caller) -> list[str]:
        """Return the caller's desks, and the unstaffed ones that those stand in for."""
        tree = caller.context.store.desks.tree()
        own = own_desks(caller.identity, caller.context, tree) if caller.identity else []
        unstaffed = (desk for desk in tree.by_id.values() if not desk.members)
        return [desk.id for desk in (*own, *(row for row in unstaffed if tree.above(row) in own))]


def _desk_options(by: Identity, context: Context) -> Options:
    return [(desk.id, desk.name) for desk in own_desks(by, context)]


class _Readers(NamedTuple):
    desk: Desk
    member_ids: list[str]


def _find_readers(pause: Record, tree: DeskTree, context: Context) -> _Readers:
    """Return the nearest desk with members who may read a pause, and their ids. Raises NoDesk."""
    exclusions = [pause, *context.store.pauses.source_exclusions(pause[SOURCES])]
    own = tree.by_id.get(pause["organisation_id"])
    for desk in tree.chain(own.path if own else context.store.replicas.path_of(pause)):
        if ids := [
            member.id
            for member in desk.members
            if member.record_ids.isdisjoint(pause["person_ids"])
            and not any(map(member.is_excluded, exclusions))
        ]:
            return _Readers(desk, ids)
    raise NoDesk


def _complete_new_pause(change: CaseChange) -> None:
    """Link a new pause. This runs after the policy's check, because it reads other cases."""
    record = change.record
    store = change.context.store
    if change.before or change.principal == SYSTEM:  # a restore links the pauses that it repeats
        return
    for row in record.get("excluded_organisations") or ():
        store.replicas.known_organisation(row["organisation_id"], "excluded_organisations")
    person_id = record["volunteer_id"]
    record["person_ids"] = Accounts(store.replicas, [person_id]).same_person(person_id)
    record |= {SOURCES: _find_sources(change), RETURNS: []}
    _move_up(change)


def _find_sources(change: CaseChange) -> list[str]:
    """Return the cases that a new pause names or that concern its volunteer.

    If there is none, any unfinished case that the author reads may hold the allegation. A case that
    excludes the author is left out: losing the pause at once would reveal that case to them.
    """
    record = change.record
    context = change.context
    author = context.store.desks.person(change.by.volunteer_id)
    accounts = accounts_of(record["person_ids"], load_accounts([record], context))
    sources = {record[name] for name in _LINKS if record.get(name)}
    unfinished = set()
    for case_type, _ in _LINKS.values():
        repository = CaseRepository.joining(change, case_type)
        states = [state for state in case_type.states if not case_type.is_final(state)]
        listed = repository.iterate({"status": {"$in": states}}, by=change.by)
        readable = {case["_id"] for case in listed if case.has_content}
        unfinished |= readable
        # Also search the cases that exclude someone, even if the author cannot read them: the pause
        # must be hidden from the same people.
        where = {"$or": [HAS_EXCLUSIONS, {"_id": {"$in": [*readable]}}], "locked_at": None}
        for row in repository.iterate(where, by=SYSTEM):
            case = repository.read_unmasked(row["_id"], by=SYSTEM)
            if concerns(case, accounts) and not author.is_excluded(case):
                sources.add(case["_id"])
    return sorted(sources or unfinished)


def _move_up(change: CaseChange) -> None:
    """Move a pause up if no member of its own desk may read it."""
    desk = _find_readers(change.record, change.context.store.desks.tree(), change.context).desk
    if desk.id != change.record["organisation_id"]:
        change.move_to(desk.id)
        _notify_readers(change, PauseMovedUp)


def _report_return(change: CaseChange) -> None:
    account = change.context.store.replicas.person(change.values["account_id"])
    if _return_key(account) in change.record.get(RETURNS, ()):
        raise StepTaken
    change.record[RETURNS] = [*change.record.get(RETURNS, ()), _return_key(account)]
    _notify_readers(change, PausedVolunteerReturned)


def _notify_readers(change: CaseChange, contract: type[CaseAlert]) -> None:
    record = change.record
    readers = _find_readers(record, change.context.store.desks.tree(), change.context)
    url = f"{URL}/{record['_id']}"
    for reader_id in readers.member_ids:
        change.publish(contract, volunteer_id=reader_id, number=record["number"], case_url=url)


def _return_key(account: Record) -> str:
    """Identify a return. The time of deactivation makes each reinstatement a new one."""
    return f"{account['_id']}/{account.get('deactivated_at', '')}"


def _has_returned(account: Record, pause: Record) -> bool:
    """Return whether an active account is new to the pause, or was inactive during it."""
    is_new = account["_id"] not in pause["person_ids"] or deactivated_at(account) > pause["at"]
    is_reported = _return_key(account) in pause.get(RETURNS, ())
    return account["status"] == "active" and is_new and not is_reported


PAUSES = CaseType(
    "pause",
    ("暂停走访", "Paused volunteers"),
    collections.PAUSES,
    description=(
        "收到对志愿者的举报后，权益岗可暂停其全部结对。",
        "After an allegation, a desk can pause all of a volunteer's pairings.",
    ),
    confidential=True,
    number_prefix="停",
    policy=PausePolicy(),
    fields=(
        VOLUNTEER,
        REASON,
        replace(
            LOCAL_ORGANISATION,
            zh="权益岗",
            en="desk",
            options=_desk_options,
            hint=("只有权益岗成员可以暂停走访。", "Only a desk member can order a pause."),
        ),
        CaseField(
            name="incident_id",
            zh="相关事件",
            en="related incident",
            kind="case",
            required=False,
            hint=(
                "相关事件或求助的回避人员看不到这条暂停记录。",
                "Whoever is excluded from the incident or request will not see this pause.",
            ),
        ),
        CaseField(
            name="help_request_id", zh="相关求助", en="related request", kind="case", required=False
        ),
        *(field for field in EXCLUSION_FIELDS if field.name in EXCLUSION_LISTS),
    ),
    links=_LINKS,
    list_fields=("volunteer_id", "organisation_id"),
    layout=Layout(
        columns=("volunteer_id", "organisation_id", "at", "status"),
        heading=("volunteer_id",),
        lead=("reason",),
        form_groups=(
            FormGroup(
                ("需要回避的人员和组织", "People and organisations to exclude"),
                tuple(EXCLUSION_LISTS),
            ),
        ),
        form_notes=(
            (
                "保存后，该志愿者立即不能查看家庭档案或记录走访。",
                "The volunteer immediately loses access to families and visits.",
            ),
            (
                "暂停理由只有本权益岗中不必回避的成员能看到。",
                "Only this desk sees the reason, apart from members who are excluded.",
            ),
        ),
    ),
    states={"open": ("暂停中", "Paused"), "lifted": ("已解除", "Lifted")},
    transitions=(
        Transition("lift", "解除暂停", "Lift pause", target="lifted", inputs=(REASON,)),
        Transition(
            "report_return",
            "本人重新注册、恢复账号或档案合并，暂停继续有效",
            "Registered again, reinstated or merged: still paused",
            role="system",
            inputs=(CaseField(name="account_id", zh="现用账号", en="account", kind="person"),),
            on_apply=_report_return,
        ),
        Transition(
            "inherit",
            "无人可办，转上级办理",
            "Moved up: no member could handle it",
            role="system",
            on_apply=_move_up,
        ),
    ),
    on_save=_complete_new_pause,
)


def is_paused(person_ids: Sequence[str], context: Context) -> bool:
    """Return whether a pause holds for these accounts, or for any other of the same person."""
    accounts = Accounts(context.store.replicas, person_ids)
    ids = [key for person_id in person_ids for key in accounts.same_person(person_id)]
    where = {"person_ids": {"$in": ids}, "status": "open"}
    return bool(CaseRepository(PAUSES, context).count(where, by=SYSTEM))


def maintain_pauses(*, context: Context) -> None:
    """Move up the pauses that nobody can read, and report returned volunteers. Safe to rerun."""
    pauses = [row for row in context.store.pauses.list_unlocked() if row["status"] == "open"]
    if not pauses:
        return
    repository = CaseRepository(PAUSES, context)
    tree = context.store.desks.tree()
    accounts = load_accounts(pauses, context)
    for pause in pauses:
        # Without a reader it waits for the next appointment. A member may also have just lifted it.
        with suppress(NoDesk, StepTaken):
            if _find_readers(pause, tree, context).desk.id != pause["organisation_id"]:
                repository.apply(pause["_id"], "inherit", by=SYSTEM)
            for account in accounts_of(pause["person_ids"], accounts):
                if _has_returned(account, pause):
                    values = {"account_id": account["_id"]}
                    repository.apply(pause["_id"], "report_return", values, by=SYSTEM)
