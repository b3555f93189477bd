"""The case types of a women's federation committee: terms, members and duties.

Each write first locks its organisation's committee, and updates the fact rows for statistics.

A member's ``since`` and ``until`` are derived: her first day in office and her first day out of it.
Dates are ISO strings, so "9999" stands for no end. A transition's inputs are stored under its
target state, as in ``member["left"]["day"]``. A void record was entered by mistake.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from operator import itemgetter

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.records.committee import domain, store
from services.registers.records.committee.cases.fields import (
    MEMBER_FIELDS,
    MEMBER_LAYOUT,
    TERM_FIELDS,
)
from services.registers.records.committee.cases.member_checks import check_member, check_not_future
from services.registers.records.committee.cases.posts import date_post
from services.registers.records.committee.views import profile_of
from shared.cases import (
    SYSTEM,
    AboutChildren,
    CaseChange,
    CaseField,
    CaseLink,
    CaseRepository,
    CaseType,
    CaseView,
    Cell,
    Children,
    Dating,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.children import refuse_stranding
from shared.cases.context import Filter
from shared.cases.refusals import UnknownLinkedCase
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.pages import t

ROSTER_URL = "/desk/committee"
TERMS_URL = "/desk/committee-terms"
MEMBERS_URL = "/desk/committee-members"
DUTIES_URL = "/desk/committee-duties"
NOT_VOID = {"status": {"$ne": "void"}}
_COPIED_FROM_MEMBER = ("organisation_id", "term_id", "holder_id", "volunteer_id")
_VOID = Transition("void", "作废", "Void this entry", target="void")


class DutiesOutsideOffice(AboutChildren):
    zh = (
        "这些履职记录将不在任期内：{zh_names}。请核对日期，或先修改、作废这些记录；"
        "换届时，连任的人请勾选。"
    )
    en = (
        "These duties would fall outside the period of office: {en_names}. Check the date, or "
        "first correct or void them. In a change of term, tick those who continue."
    )


def _find_duties(
    link: str, parent: Record, context: Context, session: ClientSession | None
) -> list[Record]:
    """List the valid duties of a term or member, each with its member's name as the title."""
    term_id = parent.get("term_id", parent["_id"])
    where = {"term_id": term_id, link: parent["_id"], **NOT_VOID}
    duties = [*CaseRepository(DUTIES, context, session).iterate(where, by=SYSTEM)]
    member_ids = sorted({duty["member_id"] for duty in duties})
    members = CaseRepository(MEMBERS, context, session).find_by_ids(member_ids, by=SYSTEM)
    names = {member["_id"]: member["title"] for member in members}
    return [{"title": names[duty["member_id"]], "day": duty["day"]} for duty in duties]


def _lock(change: CaseChange) -> None:
    organisation_id = change.record["organisation_id"]
    store.lock_committee(change.context.store.database, organisation_id, change.session)


def _find_others(change: CaseChange, case_type: CaseType, where: Filter) -> list[CaseView]:
    """List the other records that match and are not void."""
    others = {"$and": [where, NOT_VOID, {"_id": {"$ne": change.record["_id"]}}]}
    return [*CaseRepository.joining(change, case_type).iterate(others, by=SYSTEM)]


def _get_parent(change: CaseChange, case_type: CaseType, field: str) -> CaseView:
    cases = CaseRepository.joining(change, case_type)
    if parent := cases.find_by_id(change.record[field], by=SYSTEM):
        return parent
    raise UnknownLinkedCase(field=field)


# Terms.


def _save_term(change: CaseChange) -> None:
    """Check the term against its neighbours and members, and update their periods of office."""
    _lock(change)
    term = change.record
    members = _find_others(change, MEMBERS, {"term_id": term["_id"]})
    if term["status"] != "void":
        _end_earlier_term(change)
        _check_term(change, members)
    elif _find_others(change, DUTIES, {"term_id": term["_id"]}):
        raise domain.TermInUse(ordinal=term["ordinal"])
    _update_periods(change, members)


def _update_periods(change: CaseChange, members: list[CaseView]) -> None:
    term = change.record
    for member in members:
        if term["status"] == "void":
            member["status"] = "void"
        member["since"], member["until"] = domain.period_of_office(member, term)
    store.save_periods(change.context.store.database, members, change.session)
    replace_fact_rows(change, domain.seat_rows(*members))


def _end_earlier_term(change: CaseChange) -> None:
    """End a term that is entered after a later one, on the day of the next election.

    If the next term is not recorded, it ends as planned. Raises TermsOverlap.
    """
    term = change.record
    if change.transition or (change.before and not term.get("is_earlier")):
        return
    where = {"organisation_id": term["organisation_id"], "ordinal": {"$gt": term["ordinal"]}}
    following = min(_find_others(change, TERMS, where), key=itemgetter("ordinal"), default=None)
    if following is None:
        return
    if following["starts"] <= term["starts"]:
        raise domain.TermsOverlap(ordinal=following["ordinal"])
    day = following["starts"]
    if following["ordinal"] > term["ordinal"] + 1:
        day = min(day, term["ends"])
    done = {"by": term["by"], "at": term["at"], "day": day}
    term |= {"status": "done", "done": done, "is_earlier": True}


def _check_term(change: CaseChange, members: Iterable[Record]) -> None:
    term = change.record
    ended_on = domain.ended_on(change.record)
    organisation = change.context.store.replicas.known_organisation(term["organisation_id"])
    if not change.before and organisation["status"] != "active":
        raise domain.OrganisationEnded(field="organisation_id")
    check_not_future(change, term["starts"], "starts")
    check_not_future(change, ended_on, "day")
    if term["ends"] <= term["starts"]:
        raise domain.EndsBeforeStart(field="ends", day=term["starts"])
    joined = [member["joined_on"] for member in members if member["joined_on"]]
    if any(day < term["starts"] for day in joined):
        raise domain.OutsideOffice(field="starts")
    if ended_on and ended_on <= (latest := max([term["starts"], *joined])):
        raise domain.EndsBeforeStart(field="day", day=latest)
    # Of any two terms, the one with the lower number must have ended when the other starts.
    for other in _find_others(change, TERMS, {"organisation_id": term["organisation_id"]}):
        earlier, later = sorted((other, term), key=itemgetter("ordinal"))
        has_ended = (domain.ended_on(earlier) or "9999") <= later["starts"]
        if not has_ended or other["ordinal"] == term["ordinal"]:
            raise domain.TermsOverlap(ordinal=other["ordinal"])


def _move_election(change: CaseChange) -> None:
    """End the former term on a corrected day of election, and divide the duties by that day."""
    term = change.record
    day = term["starts"]
    if day == change.before["starts"]:
        return
    _lock(change)
    check_not_future(change, day, "starts")
    adjoining = [{"_id": term.get("previous_id")}, {"done.day": change.before["starts"]}]
    where = {"organisation_id": term["organisation_id"], "status": "done", "$or": adjoining}
    for former in _find_others(change, TERMS, where):
        store.divide_duties(change.context.store.database, former["_id"], term, change.session)
        terms = CaseRepository.joining(change, TERMS)
        terms.update(former["_id"], partial(_move_end, day), by=SYSTEM)


def _move_end(day: str, change: CaseChange) -> None:
    """End a term on another day. Raises EndsBeforeStart, DutiesOutsideOffice."""
    term = change.record
    term["done"] = {**term["done"], "day": day}
    members = _find_others(change, MEMBERS, {"term_id": term["_id"]})
    latest = max([term["starts"], *(member["since"] for member in members)])
    if day <= latest:
        raise domain.EndsBeforeStart(field="starts", day=latest)
    refuse_stranding(TERMS.children, change)
    _update_periods(change, members)


def _void_successor(change: CaseChange) -> None:
    """Undo a change of term by voiding the new term, which names this one in ``previous_id``."""
    for successor in _find_others(
        change, TERMS, {"previous_id": change.record["_id"], "status": "open"}
    ):
        store.return_moved_duties(change.context.store.database, successor, change.session)
        CaseRepository.joining(change, TERMS).apply(successor["_id"], "void", by=change.principal)


def _term_cell(term: Record) -> Cell:
    return Cell(t(*domain.term_label(term["ordinal"])), order=term["ordinal"])


TERMS: CaseType = CaseType(
    "committee_term",
    ("历届", "Terms"),
    store.TERMS,
    noun=("届次", "term"),
    fields=(ORGANISATION_FIELD, *TERM_FIELDS),
    states={
        "open": ("本届", "Current"),
        "done": ("已结束", "Ended"),
        "void": ("已作废", "Voided"),
    },
    layout=Layout(
        columns=(
            ListColumn("term", ("届次", "Term"), value=_term_cell),
            "organisation_id",
            "starts",
            "ends",
            "status",
        ),
        omitted=("ordinal",),
    ),
    transitions=(
        Transition(
            "end",
            "结束任期（不换届）",
            "End without a new term",
            target="done",
            inputs=(
                CaseField(
                    name="day",
                    zh="结束日期",
                    en="end date",
                    kind="date",
                    hint=(
                        "本届执委和代表从这一天起离任，名册仍可查阅。",
                        "Its members and delegates leave office on this day. The roster is kept.",
                    ),
                ),
            ),
            description=(
                "本届任期结束，且没有新一届的，请填写结束日期。",
                "If this term ends and no new one follows, enter its last day.",
            ),
        ),
        replace(
            _VOID,
            sources=("open", "done"),
            when=lambda term: term["status"] == "open" or bool(term.get("is_earlier")),
        ),
        Transition(
            "reopen",
            "恢复本届（撤销换届）",
            "Restore this term",
            target="open",
            sources=("done",),
            stored_as="reopened",
            reopens=True,
            on_apply=_void_successor,
        ),
    ),
    policy=RolePolicy(),
    editable=True,
    timeline=True,
    children=(
        Children(
            partial(_find_duties, "term_id"),
            DutiesOutsideOffice,
            fits=domain.is_in_term,
            depends_on=("starts", "done"),
        ),
    ),
    on_edit=_move_election,
    on_save=_save_term,
    description=(
        "先登记届次，再添加或导入执委和代表。",
        "Add the term first, then add or import its members and delegates.",
    ),
)


# Members.


def _create_member(change: CaseChange) -> None:
    member = change.record
    term = _get_parent(change, TERMS, "term_id")
    member["organisation_id"] = term["organisation_id"]
    # A member who continues from the previous term arrives with her ``holder_id``.
    member.setdefault("holder_id", member["_id"])
    members = CaseRepository.joining(change, MEMBERS)
    # The roster lists members of the same post in this order.
    member["position"] = members.count({"term_id": term["_id"]}, by=SYSTEM)


def _edit_member(change: CaseChange) -> None:
    _keep_merged_link(change)
    date_post(change)


def _keep_merged_link(change: CaseChange) -> None:
    """Keep a member's link to a duplicate profile that was merged into another.

    The form posts the remaining profile's id. Storing that would leave the member linked to the
    wrong person if the merge were undone.
    """
    linked = profile_of(change.before["volunteer_id"], change.context, change.session)
    if linked and linked["_id"] == change.record["volunteer_id"]:
        change.record["volunteer_id"] = change.before["volunteer_id"]


def _save_member(change: CaseChange) -> None:
    _lock(change)
    member = change.record
    term = _get_parent(change, TERMS, "term_id")
    if change.transition == "void" and _find_others(change, DUTIES, {"member_id": member["_id"]}):
        raise domain.MemberInUse
    if change.transition not in ("void", "erase"):
        check_member(change, term)
    if change.transition not in ("void", "erase", "leave"):
        _check_unique(change)
    if change.before and member["volunteer_id"] != change.before["volunteer_id"]:
        store.relink_duties(change.context.store.database, member, change.session)
    _update_office(term, change)


def _check_unique(change: CaseChange) -> None:
    """Refuse a second record of one woman in a term, by her profile or her name and details."""
    member = change.record
    before = change.before
    if all(member[name] == before.get(name) for name in ("title", "volunteer_id", "status")):
        return
    person = profile_of(member["volunteer_id"], change.context, change.session)
    ids = [person["_id"], *(person.get("merged_ids") or ())] if person else []
    similar = [{"title": member["title"]}, {"volunteer_id": {"$in": ids}}]
    where = {"term_id": member["term_id"], "status": "open", "$or": similar}
    for other in _find_others(change, MEMBERS, where):
        is_namesake = member["title"] != ERASED_NAME and domain.may_be_same(member, other)
        if is_namesake or other["volunteer_id"] in ids:
            raise domain.AlreadyOnRoster(name=other["title"])


def _update_office(term: Record, change: CaseChange) -> None:
    """Derive the period of office from the term and the profile, and write the fact rows."""
    member = change.record
    person = profile_of(member["volunteer_id"], change.context, change.session)
    if person and person.get("closed") == "deceased":
        known = person.get("died_on") or member.get("died_on")
        member["died_on"] = known or change.today.isoformat()
    elif member["title"] != ERASED_NAME and not (person and person.get("closed")):
        # The death was undone or the profile unlinked. After an erasure the date stays, or she
        # would return to office.
        member["died_on"] = None
    member["since"], member["until"] = domain.period_of_office(member, term)
    replace_fact_rows(change, domain.seat_rows(member))


def _erase(change: CaseChange) -> None:
    member = change.record
    store.erase_holder(change.context.store.database, member["holder_id"], change.session)
    member |= store.ERASED
    if member["left"]:
        member["left"]["reason"] = ""


def follow_profiles(people: Iterable[Record], context: Context) -> None:
    """End the office of linked members who have died, or restore it after an undo. Idempotent."""

    def update(change: CaseChange) -> None:
        _lock(change)
        _update_office(_get_parent(change, TERMS, "term_id"), change)

    ids = [key for row in people for key in (row["volunteer_id"], *row.get("merged_ids", ()))]
    members = CaseRepository(MEMBERS, context)
    for member in members.iterate({"volunteer_id": {"$in": ids}}, by=SYSTEM):
        members.update(member["_id"], update, by=SYSTEM)


MEMBERS: CaseType = CaseType(
    "committee_member",
    ("执委与代表", "Members and delegates"),
    store.MEMBERS,
    noun=("执委或代表", "member or delegate"),
    fields=MEMBER_FIELDS,
    dating=Dating(("workplace", "village_ids"), last_day=itemgetter("until")),
    states={
        "open": ("在册", "On the roster"),
        "left": ("已卸免", "Left"),
        "void": ("已作废", "Voided"),
    },
    layout=MEMBER_LAYOUT,
    transitions=(
        Transition(
            "leave",
            "卸免",
            "Record leaving",
            target="left",
            inputs=(
                CaseField(name="day", zh="卸免日期", en="date of leaving", kind="date"),
                CaseField(
                    name="reason",
                    zh="原因",
                    en="reason",
                    minimum=2,
                    maximum=200,
                    hint=("例如：工作调动。", "For example, moved to another job."),
                ),
            ),
            description=(
                "记下她不再担任执委或代表的日期和原因。",
                "Record when and why she left office.",
            ),
        ),
        _VOID,
        reopen_transition(sources=("left", "void"), role="coordinator"),
        Transition(
            "erase",
            "删除个人信息",
            "Erase personal data",
            sources=("open", "left", "void"),
            stored_as="erased",
            inputs=(
                CaseField(
                    name="request",
                    zh="依据",
                    en="request",
                    minimum=2,
                    maximum=100,
                    hint=("例如：本人5月4日来电申请。", "For example, her call on 4 May."),
                ),
            ),
            on_apply=_erase,
            warning=(
                "将删除她在各届的姓名、资料和履职内容，不能恢复。",
                "This erases her name, details and duty texts in all terms. It cannot be undone.",
            ),
        ),
    ),
    links={"term_id": CaseLink(TERMS, TERMS_URL)},
    list_fields=("name", "post", "is_delegate", "workplace", "since"),
    policy=RolePolicy(),
    editable=True,
    timeline=True,
    children=(
        Children(
            partial(_find_duties, "member_id"),
            DutiesOutsideOffice,
            fits=domain.is_in_office_for,
            depends_on=("joined_on", "left"),
        ),
    ),
    on_create=_create_member,
    on_edit=_edit_member,
    on_save=_save_member,
    description=(
        "届次和姓名必填；请再选择职务，或勾选“妇女代表”。",
        "Enter the term and name, then choose a post or tick Delegate.",
    ),
)


# Duties.


def _create_duty(change: CaseChange) -> None:
    member = _get_parent(change, MEMBERS, "member_id")
    change.record |= {name: member[name] for name in _COPIED_FROM_MEMBER}


def _save_duty(change: CaseChange) -> None:
    _lock(change)
    duty = change.record
    has_new_day = duty["day"] != change.before.get("day")
    if duty["status"] != "void" and (change.transition or has_new_day):
        check_not_future(change, duty["day"], "day")
        seat = _find_seat_on_day(change)
        if seat["_id"] != duty["member_id"]:
            duty.pop("moved_from", None)
        duty |= {"member_id": seat["_id"]} | {name: seat[name] for name in _COPIED_FROM_MEMBER}
    replace_fact_rows(change, domain.duty_rows(duty))


def _find_seat_on_day(change: CaseChange) -> CaseView:
    """Return the member's record in the term of a duty's day, which may be another of her terms."""
    duty = change.record
    seats = _find_others(change, MEMBERS, {"holder_id": duty["holder_id"]})
    held = [seat for seat in seats if domain.is_in_office_for(seat, duty)]
    if not held:
        raise domain.OutsideOffice(field="day")
    return next((seat for seat in held if seat["_id"] == duty["member_id"]), held[0])


DUTIES: CaseType = CaseType(
    "committee_duty",
    ("履职记录", "Duties"),
    store.DUTIES,
    noun=("履职记录", "duty"),
    fields=(
        CaseField(name="member_id", zh="执委或代表", en="member or delegate", kind="case"),
        CaseField(name="day", zh="日期", en="date", kind="date"),
        CaseField(name="kind", zh="类别", en="type", kind="choice", choices=domain.DUTY_KINDS),
        CaseField(
            name="text",
            zh="履职内容",
            en="what she did",
            minimum=2,
            maximum=1000,
            hint=(
                "请勿写入求助人或困难家庭的姓名，这类情况请登记在“维权”或“关爱”中。",
                "Do not name people who need help. Record those under Rights desk or Families.",
            ),
        ),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    hides_initial_state=True,
    layout=Layout(
        columns=("member_id", "kind", "text", ListColumn("day", ("履职日期", "Date")), "status"),
        badges=("kind",),
        lead=("text",),
    ),
    transitions=(_VOID, reopen_transition(sources=("void",), role="coordinator")),
    links={"member_id": CaseLink(MEMBERS, MEMBERS_URL)},
    list_fields=("text", "kind", "day"),
    policy=RolePolicy(),
    editable=True,
    timeline=True,
    on_create=_create_duty,
    on_save=_save_duty,
    description=(
        "记录执委和代表的走访、参会、建议和办实事情况。",
        "Record the visits, meetings, proposals and help of members and delegates.",
    ),
)
