"""Appointments to a desk: one coordinator proposes a member, and another confirms.

In an appointment, ``volunteer_id`` is the nominee and ``by`` the proposer. "set_contact" and
"make_head" need no hook: the record stores their latest use, from which store/desks.py builds the
desk.
"""

from collections.abc import Iterator

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases.exclusions import exclude_where_named
from services.registers.casework.rights_desk.cases.fields import KEEP_FROM
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.desks import ids_on_path
from services.registers.context import Context
from services.registers.core.case_forms.store import collections
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.principals import actor_id
from shared.cases.refusals import EncryptionNotConfigured, OwnCase
from shared.conditions import Unmet, as_warnings, status_conditions
from shared.contracts.registers import DeskChanged
from shared.replicas.conditions import kept_profile, organisation_conditions
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive

URL = "/desk/members"


def _member_ids(appointment: Record, context: Context) -> list[str]:
    desk = context.store.desks.tree().by_id.get(appointment["organisation_id"])
    return desk.eligible_ids() if desk else []


def _check_can_serve(change: CaseChange) -> None:
    store = change.context.store
    record = change.record
    store.desks.lock(record["organisation_id"], change.session)
    if not store.desks.person(record["volunteer_id"]).can_serve(store.replicas.path_of(record)):
        raise errors.NotACoordinator(field="volunteer_id")


def _seat_conditions(
    appointment: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require an active coordinator and an open organisation. Warn of an inactive proposer."""
    replicas = context.store.replicas
    member_id = appointment["volunteer_id"]
    if not context.store.desks.person(member_id).can_serve(replicas.path_of(appointment)):
        yield Unmet(errors.NotACoordinator(field="volunteer_id"))
    yield from status_conditions(kept_profile(replicas, member_id, session))
    yield from organisation_conditions(replicas, appointment["organisation_id"])
    yield from as_warnings(status_conditions(kept_profile(replicas, appointment["by"], session)))


def _confirm(change: CaseChange) -> None:
    """Exclude the new member from the earlier cases that name them in ``keep_from``.

    The lock makes concurrent appointments to one desk conflict, so that the later one is retried.
    """
    change.context.store.desks.lock(change.record["organisation_id"], change.session)
    for case_type in desk_types():
        if KEEP_FROM in case_type.fields:
            exclude_where_named(change, case_type)


def waive_self_appointment(by: Identity, path: str, context: Context) -> Waiver:
    """Return a waiver if no level has another coordinator. Raises SelfAppointment."""
    # A seat opens confidential cases, so a coordinator of a lower level must be asked first.
    refusal = errors.SelfAppointment(field="volunteer_id")
    return waive(refusal, by, path, context, counting_below=True)


def _propose(change: CaseChange) -> None:
    record = change.record
    store = change.context.store
    change.move_to(record["organisation_id"])
    change.by.must_reach("coordinator", record["organisation_path"])
    if not store.data_keys.available:
        raise EncryptionNotConfigured
    if record["volunteer_id"] == change.by.volunteer_id:
        waiver = waive_self_appointment(change.by, record["organisation_path"], change.context)
        record |= decide_alone(waiver, "desk_members", record["_id"], change.session)
    _check_can_serve(change)
    if store.desks.is_appointed(record["volunteer_id"], record["organisation_id"], change.session):
        raise errors.AlreadyAppointed(field="volunteer_id")


def _end_invitations(change: CaseChange) -> None:
    """End the departing member's invitations to this desk's cases, which would outlast the seat."""
    member_id = change.record["volunteer_id"]
    where = {"advisers.id": member_id, "organisation_id": change.record["organisation_id"]}

    def remove(case: CaseChange) -> None:
        case.record["advisers"] = [row for row in case.record["advisers"] if row["id"] != member_id]

    for case_type in desk_types():
        repository = CaseRepository.joining(change, case_type)
        for case in repository.iterate(where, by=SYSTEM):
            repository.update(case["_id"], remove, by=SYSTEM)


def _check_member(appointment: Record, user: Identity, context: Context) -> None:
    if not user.holds(*_member_ids(appointment, context)):
        raise errors.OnlyDeskMembers


def _check_confirmer(appointment: Record, user: Identity, context: Context) -> Waiver | None:
    """Require a sitting member if there is one, and not the proposer unless they sit alone."""
    members = [
        key for key in _member_ids(appointment, context) if key != appointment["volunteer_id"]
    ]
    if members and not user.holds(*members):
        raise errors.OnlyDeskMembers
    if user.volunteer_id == appointment["by"] and members != [user.volunteer_id]:
        path = context.store.replicas.path_of(appointment)
        subjects = [appointment["volunteer_id"]]
        return waive(
            OwnCase(), user, path, context, for_others=True, must_wait=True, excluding=subjects
        )
    return None


def _check_can_end(appointment: Record, user: Identity, context: Context) -> None:
    is_administrator = user.reaches("administrator", context.store.replicas.path_of(appointment))
    if not (is_administrator or user.volunteer_id == appointment["volunteer_id"]):
        _check_member(appointment, user, context)


def _notify_desk(change: CaseChange) -> None:
    """Notify the person and the desk. For a new desk, notify those directly above and below.

    With no desk above, nobody reads its cases meanwhile, so also tell those who can confirm.
    """
    record = change.record
    store = change.context.store
    if change.transition == "set_contact":
        return
    members = _member_ids(record, change.context)
    path = store.replicas.path_of(record)
    if not members:
        tree = store.desks.tree()
        above = tree.nearest(path)
        below = (desk for desk in tree.staffed if desk.path.startswith(path))
        neighbours = [above, *(desk for desk in below if tree.above(desk) == above)]
        members = [key for desk in neighbours if desk for key in desk.eligible_ids()]
        if record["status"] == "open" and not above:
            members += [person.id for person in store.desks.coordinators(ids_on_path(path))]
    for recipient_id in sorted({*members, record["volunteer_id"]} - {actor_id(change.principal)}):
        change.publish(
            DeskChanged,
            volunteer_id=recipient_id,
            change=change.transition or "propose",
            organisation=store.replicas.known_organisation(record["organisation_id"])["name"],
            number=store.replicas.person(record["volunteer_id"])["number"],
            case_url=f"{URL}/{record['_id']}",
        )


DESK_MEMBERS = CaseType(
    "desk_member",
    ("权益岗", "Rights desk"),
    collections.DESK_MEMBERS,
    noun=("权益岗成员", "desk member"),
    description=(
        "只有权益岗成员能查看求助。",
        "Only desk members can read help requests.",
    ),
    policy=RolePolicy(),
    timeline=True,
    fields=(
        CaseField(name="volunteer_id", zh="成员", en="member", kind="person"),
        CaseField(name="organisation_id", zh="所属组织", en="organisation", kind="organisation"),
    ),
    layout=Layout(
        columns=(
            "volunteer_id",
            "organisation_id",
            ListColumn("at", ("提名日期", "Proposed on")),
            "status",
        ),
        heading=("volunteer_id",),
        subtitle=("organisation_id",),
        form_notes=(
            ("成员须是妇联干部，由他人提名。", "Propose a coordinator other than yourself."),
            (
                "在岗成员确认后，提名才生效。",
                "The appointment starts once a current member confirms it.",
            ),
            (
                "首位成员由提名人以外的另一位妇联干部确认。",
                "A first member is confirmed by a coordinator other than you or the nominee.",
            ),
        ),
    ),
    states={
        "open": ("待确认", "Awaiting confirmation"),
        "active": ("已确认", "Confirmed"),
        "rejected": ("未通过", "Rejected"),
        "ended": ("已离岗", "Left the desk"),
    },
    transitions=(
        Transition(
            "confirm",
            "确认上岗",
            "Confirm member",
            target="active",
            barred={"volunteer_id": errors.SelfAppointment},
            guard=_check_confirmer,
            conditions=_seat_conditions,
            on_apply=_confirm,
        ),
        Transition("reject", "驳回", "Reject", target="rejected"),
        Transition(
            "set_contact",
            "设置值班电话和时间",
            "Set desk phone and hours",
            sources=("active",),
            guard=_check_member,
            inputs=(
                CaseField(
                    name="phone",
                    zh="对外公布的电话",
                    en="public phone number",
                    kind="text",
                    required=False,
                    maximum=40,
                ),
                CaseField(
                    name="hours", zh="值班时间", en="staffed hours", required=False, maximum=100
                ),
            ),
            description=(
                "填写求助人可以拨打的电话和有人接听的时间。",
                "Enter the number that people can call, and when it is answered.",
            ),
        ),
        Transition(
            "make_head",
            "设为负责人",
            "Make head of desk",
            sources=("active",),
            barred={"volunteer_id": errors.SelfAppointment},
            guard=_check_member,
        ),
        Transition(
            "end",
            "离岗",
            "Remove from desk",
            target="ended",
            sources=("active",),
            guard=_check_can_end,
            on_apply=_end_invitations,
            inputs=(
                CaseField(
                    name="reason",
                    zh="原因",
                    en="reason",
                    required=False,
                    hint=(
                        (
                            "其他妇联干部也能看到离岗原因，请勿写求助内容。最后一位成员离岗后，"
                            "全部记录转上级权益岗。"
                        ),
                        (
                            "Other coordinators can read this, so mention no case. When the "
                            "last member leaves, all cases pass to the desk above."
                        ),
                    ),
                ),
            ),
            description=(
                "这位成员不再在权益岗工作的，请写明原因。",
                "Say why this member is leaving the desk.",
            ),
        ),
    ),
    on_create=_propose,
    on_save=_notify_desk,
)


def take_own_seat(organisation_id: str, by: Identity, context: Context) -> CaseView:
    """Propose and confirm the caller in one write, as two decisions that the caller takes alone.

    An earlier proposal of the caller is confirmed instead. Raises the refusals of either step.
    """
    values = {"volunteer_id": by.volunteer_id, "organisation_id": organisation_id}

    def propose_and_confirm(session: ClientSession) -> CaseView:
        seats = CaseRepository(DESK_MEMBERS, context, session)
        seat = seats.find_one({**values, "status": {"$in": ["open", "active"]}}, by=by)
        seat = seat or seats.create(values, by=by)
        return seat if seat["status"] == "active" else seats.apply(seat["_id"], "confirm", by=by)

    return context.store.transaction(propose_and_confirm)
