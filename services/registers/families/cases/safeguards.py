"""Visitor rules: yearly record checks, pauses and pairings. Nothing is cached between requests.

A pause is ordered by a desk: the staff who handle an organisation's confidential cases. It follows
the person across accounts, and is hidden from everyone whom the allegation's case excludes.

Terms:

- A *screening* is a criminal record check, which visitors of children need every year.
- A *pause* bars a volunteer from all visits after an allegation. Its *sources* are the help
  requests and incidents that may hold the allegation.
- A *return* is a paused person's new, reinstated or merged account. The desk is told once of each.
- A *pairing* assigns a volunteer or a team to a family or a village.
- A *regrant* is a coordinator's confirmation that a pairing passes from a merged duplicate profile
  to the one that remains.

A pause's ``organisation_id`` is its desk, and ``person_ids`` has the volunteer's accounts when it
was ordered. A pairing with a whole team lists under CONFIRMED and DECLINED the members whom a
coordinator has approved or refused. ``Visitor.ids[0]`` is always the remaining profile.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property, partial

from pymongo.client_session import ClientSession

from services.registers.case_forms.store import collections
from services.registers.context import Context
from services.registers.families.cases.policy import LOCAL_ORGANISATION, VOID, LocalPolicy
from services.registers.families.domain import ADULT_AGE, check_past, is_within_years
from services.registers.families.store import (
    CONFIRMED,
    DECLINED,
    HAS_EXCLUSIONS,
    REGRANTS,
    RETURNS,
    SOURCES,
    WHOLE_TEAM,
    Regrant,
)
from services.registers.rights_desk.cases.fields import EXCLUSION_FIELDS, EXCLUSION_LISTS
from services.registers.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.rights_desk.cases.incidents import INCIDENTS
from services.registers.rights_desk.cases.pause_links import accounts_of, concerns, load_accounts
from services.registers.rights_desk.cases.policy import exclusion_filters, own_desks
from services.registers.rights_desk.domain.desks import Desk, DeskTree, NoDesk
from services.registers.rights_desk.domain.ties import deactivated_at
from services.registers.rights_desk.store.desks import Accounts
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
    Retention,
    Transition,
)
from shared.cases.context import Filter
from shared.cases.fields import Options
from shared.cases.layout import Cell, ListColumn
from shared.cases.refusals import OwnCase, StepTaken
from shared.cases.retention import CaseOnHold
from shared.cases.schemas import REASON
from shared.contracts.registers import CaseAlert
from shared.contracts.registers_pauses import PausedVolunteerReturned, PauseMovedUp
from shared.pages import t, words
from shared.refusal import Conflict, Invalid
from shared.security.auth import Identity
from shared.time.births import age_range

_VALID_YEARS = 1
VOLUNTEER = CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person")

URL = "/desk/visit-pauses"
_SUBJECT_FIELDS = ("volunteer_id", "person_ids")
_LINKS = {
    "incident_id": CaseLink(INCIDENTS, "/desk/incidents"),
    "help_request_id": CaseLink(HELP_REQUESTS, "/desk/requests"),
}


class CheckTooOld(Invalid):
    zh = "这次违法犯罪记录查询距今已满一年，请重新查询后再登记。"
    en = "This check is a year old or more. Record a new one."


class ScreeningPolicy(LocalPolicy):
    """Nobody attests their own check."""

    read_role = "coordinator"

    def check_edit(self, caller: Caller, record: Record) -> None:
        super().check_edit(caller, record)
        if record["volunteer_id"] in caller.person_ids:
            raise OwnCase


def _check_date(change: CaseChange) -> None:
    check_past(change.record["checked_on"], change.today, "checked_on")
    if not is_within_years(change.record["checked_on"], _VALID_YEARS, change.today):
        raise CheckTooOld(field="checked_on")


def screening_result(check: Record) -> Cell:
    is_void = check["status"] == "void"
    return Cell() if is_void else Cell(t("无相关违法犯罪记录", "No relevant offences"))


def screening_expiry(check: Record) -> Cell:
    """State the last day on which a check counts."""
    if check["status"] == "void":
        return Cell()
    day = date.fromisoformat(check["checked_on"])
    # The day before the anniversary. Counting from the 1st also works for 29 February.
    last = date(day.year + _VALID_YEARS, day.month, 1) + timedelta(days=day.day - 2)
    return Cell(words.full_date(last), order=last.isoformat())


def _screening_stage(check: Record, context: Context) -> tuple[str, str] | None:
    if check["status"] == "void" or not check.get("checked_on"):
        return None
    is_current = is_within_years(check["checked_on"], _VALID_YEARS, context.today)
    return ("有效期内", "In date") if is_current else ("已过期", "Expired")


SCREENINGS = CaseType(
    "screening",
    ("违法犯罪记录查询", "Record checks"),
    "screenings",
    noun=("查询记录", "record check"),
    description=(
        "走访儿童的志愿者，每年须查询一次有无违法犯罪记录。",
        "Volunteers who visit children need a criminal record check every year.",
    ),
    confidential=True,
    number_prefix="查",
    policy=ScreeningPolicy(),
    retention=Retention(closed_in=("recorded",)),
    fields=(
        VOLUNTEER,
        CaseField(name="checked_on", zh="查询日期", en="date of check", kind="date"),
        CaseField(name="source", zh="查询机关或证明编号", en="authority or reference", minimum=2),
        LOCAL_ORGANISATION,
    ),
    list_fields=("volunteer_id", "checked_on", "organisation_id"),
    layout=Layout(
        columns=(
            "volunteer_id",
            "organisation_id",
            ListColumn("result", ("查询结果", "Result"), value=screening_result),
            "checked_on",
            ListColumn("expiry", ("有效期至", "Valid until"), value=screening_expiry),
            "status",
        ),
        heading=("volunteer_id",),
        form_notes=(
            (
                "登记即表示您已核实：该志愿者没有性侵害、虐待、拐卖、暴力伤害等违法犯罪记录。",
                (
                    "By recording a check, you confirm that it showed no sexual offence, abuse, "
                    "trafficking or violence."
                ),
            ),
            ("查询结果一年内有效。", "A check is valid for one year."),
            ("不能为自己登记。", "You cannot record your own."),
        ),
    ),
    states={"recorded": ("已登记", "Recorded"), "void": ("已作废", "Void")},
    transitions=(VOID,),
    stage=_screening_stage,
    on_create=_check_date,
)


def is_screened(person_ids: Sequence[str], context: Context) -> bool:
    """Return whether someone else has attested a check that is less than a year old."""
    today = context.today
    where = {
        "volunteer_id": {"$in": person_ids},
        "status": "recorded",
        "by": {"$nin": person_ids},
        "checked_on": {"$gt": f"{today.year - _VALID_YEARS}-{today:%m-%d}"},
    }
    return bool(CaseRepository(SCREENINGS, context).count(where, by=SYSTEM))


def destroy_checks_of(volunteer_ids: Sequence[str], context: Context) -> None:
    """Destroy the record checks of erased people, unless on legal hold. Safe to rerun."""

    def destroy(check_id: str, session: ClientSession) -> None:
        checks = CaseRepository(SCREENINGS, context, session)
        checks.lock(check_id, by=SYSTEM)
        checks.destroy(check_id, by=SYSTEM)

    where = {"volunteer_id": {"$in": volunteer_ids}}
    for check in CaseRepository(SCREENINGS, context).iterate(where, by=SYSTEM):
        with suppress(CaseOnHold):
            context.store.transaction(partial(destroy, check["_id"]))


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


def _readers(pause: Record, tree: DeskTree, context: Context) -> tuple[Desk, list[str]]:
    """Return the nearest desk with members who may read a pause, and their ids. Raises NoDesk."""
    exclusions = [pause, *context.store.pauses.source_exclusions(pause[SOURCES])]
    for desk in tree.chain(context.store.copies.path_of(pause)):
        if ids := [
            member.id
            for member in desk.members
            if member.record_ids.isdisjoint(pause["person_ids"])
            and not any(map(member.is_excluded, exclusions))
        ]:
            return desk, ids
    raise NoDesk


def _complete_new_pause(change: CaseChange) -> None:
    """Link a new pause. This runs after the policy's check, because it reads other cases."""
    record = change.record
    store = change.context.store
    if change.before:
        return
    for row in record.get("excluded_organisations") or ():
        store.copies.known_organisation(row["organisation_id"], "excluded_organisations")
    person_id = record["volunteer_id"]
    record["person_ids"] = Accounts(store.copies, [person_id]).same_person(person_id)
    record |= {SOURCES: _find_sources(change), RETURNS: []}
    if _readers(record, store.desks.tree(), change.context)[0].id != record["organisation_id"]:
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
    desk, _ = _readers(change.record, change.context.store.desks.tree(), change.context)
    if desk.id != change.record["organisation_id"]:
        change.move_to(desk.id)
        _notify_readers(change, PauseMovedUp)


def _report_return(change: CaseChange) -> None:
    account = change.context.store.copies.person(change.values["account_id"])
    if _return_key(account) in change.record.get(RETURNS, ()):
        raise StepTaken
    change.record[RETURNS] = [*change.record.get(RETURNS, ()), _return_key(account)]
    _notify_readers(change, PausedVolunteerReturned)


def _notify_readers(change: CaseChange, contract: type[CaseAlert]) -> None:
    record = change.record
    for reader_id in _readers(record, change.context.store.desks.tree(), change.context)[1]:
        url = f"{URL}/{record['_id']}"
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
    accounts = Accounts(context.store.copies, person_ids)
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
            if _readers(pause, tree, context)[0].id != pause["organisation_id"]:
                repository.apply(pause["_id"], "inherit", by=SYSTEM)
            for account in accounts_of(pause["person_ids"], accounts):
                if _has_returned(account, pause):
                    values = {"account_id": account["_id"]}
                    repository.apply(pause["_id"], "report_return", values, by=SYSTEM)


class VisitorUnavailable(Conflict):
    zh = "该志愿者目前不能走访。"
    en = "This volunteer cannot make visits at present."


class NotInTeam(Conflict):
    zh = "该志愿者不是所选服务队的队员。"
    en = "This volunteer is not a member of the team."


class VisitorsNotNamed(Conflict):
    zh = "这户家庭有儿童，请在结对的“走访队员”中逐一填写上门的队员。"
    en = "The pairing must name each team member who visits children."


class GuardianConsentMissing(Conflict):
    zh = "走访儿童须先征得监护人同意。"
    en = "A guardian must consent before children are visited."


class VisitorNotAdult(Conflict):
    zh = "走访儿童的志愿者须年满18周岁。资料中出生日期不全的，请先补填。"
    en = "Volunteers who visit children must be 18 or older. Complete a missing date of birth."


class ScreeningMissing(Conflict):
    zh = "走访儿童须有一年内的违法犯罪记录查询，请妇联干部先登记查询记录。"
    en = "Visiting children needs a record check from the last year. A coordinator can add one."


class PairingNotConfirmed(Conflict):
    zh = "该志愿者的档案已合并，须由妇联干部重新确认结对。"
    en = "This volunteer's profile was merged. A coordinator must confirm the pairing again."


class MemberNotConfirmed(Conflict):
    zh = (
        "您是在该服务队与家庭结对后加入的。经该家庭所在地的妇联干部确认后，"
        "才能查看档案和走访；已提醒妇联干部。"
    )
    en = (
        "You joined this team after it was paired with a family. You can see and visit the family "
        "once its coordinator confirms you. The coordinator has been asked."
    )


def named_visitors(pairing: Record) -> dict[str, str]:
    """Return the ids of the people whom a pairing names, by input name."""
    if pairing.get("volunteer_id"):
        return {"volunteer_id": pairing["volunteer_id"]}
    rows = enumerate(pairing.get("visitors") or ())
    return {f"visitors.{index}.volunteer_id": row["volunteer_id"] for index, row in rows}


class Visitor:
    """A volunteer, together with the records that were merged into theirs.

    The pairing of such a record is theirs only once a coordinator has confirmed it for them.
    """

    def __init__(self, volunteer_id: str, context: Context) -> None:
        person = context.store.copies.person(volunteer_id) or {"_id": volunteer_id}
        if person.get("merge_chain"):
            person = context.store.copies.person(person["merge_chain"][-1]) or person
        self._context = context
        self.person = person
        self.ids: list[str] = [person["_id"], *(person.get("merged_ids") or ())]

    def pairing_filters(self) -> list[Filter]:
        """Return the filters for the volunteer's current pairings; none during a pause."""
        if not self._is_available:
            return []
        filters: list[Filter] = [{**own, "status": "open"} for own in self._named("volunteer_id")]
        if self._team_ids:
            team = {"team_id": {"$in": self._team_ids}, "status": "open"}
            # A team's pairing is hers if it is with a village and names no visitors, if she is a
            # confirmed member, or if it names her.
            filters.append({**team, "family_id": None, "visitors.0": {"$exists": False}})
            filters.append({**team, CONFIRMED: self.ids[0]})
            filters += [{**team, **own} for own in self._named("visitors.volunteer_id")]
        return filters

    def waiting_filter(self) -> Filter:
        """Return the filter for the pairings of the volunteer's teams that await a decision."""
        team_ids = self._team_ids if self._team_ids and self._is_available else []
        undecided = {name: {"$ne": self.ids[0]} for name in (CONFIRMED, DECLINED)}
        return {**WHOLE_TEAM, **undecided, "team_id": {"$in": team_ids}, "has_children": False}

    def _named(self, field: str) -> list[Filter]:
        """Match pairings whose ``field`` has her own id, or a merged profile's with a regrant."""
        own_id, *merged_ids = self.ids
        return [
            {field: own_id},
            *({field: key, REGRANTS: {"from_id": key, "to_id": own_id}} for key in merged_ids),
        ]

    def missing_regrants(self, pairing: Record) -> list[Regrant]:
        """Return the regrants needed if the pairing names only the volunteer's merged profiles."""
        own_id = self.ids[0]
        named = named_visitors(pairing).values()
        needed = [Regrant(from_id=key, to_id=own_id) for key in self.ids if key in named]
        is_held = own_id in named or any(row in pairing.get(REGRANTS, ()) for row in needed)
        return [] if is_held else needed

    def obstacle(self, pairing: Record) -> type[Conflict] | None:
        """Return the reason why the volunteer may not visit under one of their pairings."""
        if not self._is_available:
            return VisitorUnavailable
        if pairing.get("team_id") not in (None, *self._team_ids):
            return NotInTeam
        if self.missing_regrants(pairing):
            return PairingNotConfirmed
        if not pairing["has_children"]:
            return None
        age = age_range(self.person.get("birth_date") or "", self._context.today)
        conditions = {
            VisitorsNotNamed: bool(named_visitors(pairing)),
            GuardianConsentMissing: pairing.get("guardian_consent"),
            VisitorNotAdult: not age.may_be_under(ADULT_AGE),
            ScreeningMissing: self._is_screened,
        }
        return next((error for error, is_met in conditions.items() if not is_met), None)

    @cached_property
    def _is_available(self) -> bool:
        return self.person.get("status") == "active" and not is_paused(self.ids, self._context)

    @cached_property
    def _is_screened(self) -> bool:
        return is_screened(self.ids, self._context)

    @cached_property
    def _team_ids(self) -> list[str]:
        teams = self._context.store.copies.teams(self.person.get("team_ids") or ())
        return [key for key, team in teams.items() if team["status"] == "active"]
