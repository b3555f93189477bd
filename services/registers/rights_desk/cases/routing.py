"""Fields, transitions and hooks for a desk's cases: routing, exclusion, advisers and hand-over.

An exclusion hides a case from a person or organisation for good. An adviser is an outsider, such as
a lawyer, who is invited to one case until a set date.

``keep_from`` is free text on who must not know. Members and advisers named in it are excluded.

A *pause* suspends a volunteer's pairings after an allegation. The requests and incidents that
concern the volunteer are its *sources*. Their exclusions apply to the pause too, including those
added later.

A *desk* is the coordinators who handle an organisation's confidential cases, and has that
organisation's id. A member is *eligible* unless the case excludes them. ``offered_to`` is the desk
to which a hand-over is pending. ``Access.METADATA`` allows a transition to someone who cannot read
the case's content.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta

from services.registers.context import Context
from services.registers.figures.views.confidential_types import REGISTERED
from services.registers.rights_desk.cases.policy import own_desks
from services.registers.rights_desk.domain import errors
from services.registers.rights_desk.domain.desks import (
    Desk,
    DeskTree,
    NoDesk,
    excluded_ids,
    is_named_in,
)
from services.registers.rights_desk.store.desks import Accounts
from shared.cases import (
    ATTACH,
    NOTE,
    SYSTEM,
    Access,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Record,
    Sensitivity,
    Transition,
)
from shared.cases.fields import MAX_MEMBERS, Options
from shared.cases.refusals import FieldMissing
from shared.contracts.registers import AdviserInvited, CaseAlert, CaseOpened
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.security.auth import Identity
from shared.time.births import is_too_young_for_staff

MAX_INVITATION = timedelta(days=365)
EXCLUSION_LISTS = ("excluded_people", "excluded_organisations")


REASON = CaseField(name="reason", zh="理由", en="reason", minimum=1, maximum=1000)
EXCLUDED_PERSON = CaseField(name="person_id", zh="人员", en="person", kind="person")
BASIS = CaseField(
    name="basis",
    zh="依据",
    en="grounds for sharing",
    kind="choice",
    radios=True,
    choices={
        "consent": ("当事人已同意", "The person has consented"),
        "safety": ("未经同意：生命安全面临紧急危险", "Without consent: immediate risk to life"),
        "law": ("未经同意：履行法定职责", "Without consent: legal duty"),
    },
)


_ADVISER = CaseField(name="adviser_id", zh="协办人", en="adviser", kind="person")

# The free texts of incidents and help requests in which ``concerns`` looks for a volunteer.
_TEXT_FIELDS = ("what", "persons", "measures", "story", "wants", "name", "keep_from")


def desk_options(user: Identity, context: Context) -> Options:
    return [(desk.id, desk.name) for desk in context.store.desks.tree().staffed]


def _receiver_options(user: Identity, context: Context) -> Options:
    """Leave out the user's desk. A member of several may hand over between them."""
    own = [desk.id for desk in own_desks(user, context)]
    return [(key, name) for key, name in desk_options(user, context) if own != [key]]


def organisation_options(user: Identity, context: Context) -> Options:
    """Offer the top of the tree and, however large that is, all of the user's own county."""
    replicas = context.store.copies
    own = replicas.organisations(context.store.desks.person(user.volunteer_id).organisation_ids)
    rows = replicas.organisations(key for key, _ in replicas.choices(["/"]))
    counties = [row["path"] for row in own.values() if row["level"] == "county"]
    rows |= {row["_id"]: row for row in replicas.within(counties)}
    return [
        (row["_id"], "\u3000" * (row["path"].count("/") - 2) + row["name"])
        for row in sorted(rows.values(), key=lambda row: row["path"])
    ]


DESK = CaseField(
    name="organisation_id",
    zh="办理单位",
    en="desk",
    kind="organisation",
    required=False,
    blank=None,
    options=desk_options,
    sensitivity=Sensitivity.METADATA,
    hint=(
        "不选则交给本级妇联的权益岗；本级没有的，交给上级。",
        "Leave empty for your own organisation's desk, or else the next one up.",
    ),
)
EXCLUDED_ORGANISATION = CaseField(
    name="organisation_id",
    zh="组织",
    en="organisation",
    kind="organisation",
    options=organisation_options,
)
# ``keep_from`` must stay first: members.py refers to it by position.
EXCLUSION_FIELDS = (
    CaseField(
        name="keep_from",
        zh="需回避人员",
        en="who must not know",
        required=False,
        hint=(
            "此事不能让哪些人知道，请写出全名。其中如有权益岗成员，将看不到这条记录。",
            (
                "Give the full names of people who must not know. A desk member named here will "
                "not see this record."
            ),
        ),
    ),
    CaseField(
        name="excluded_people",
        zh="回避人员",
        en="excluded people",
        kind="members",
        required=False,
        maximum=MAX_MEMBERS,
        members=(EXCLUDED_PERSON,),
        hint=(
            "所填人员将看不到这条记录，也不会收到通知。保存后不能撤销。",
            (
                "These people cannot see this record, and are not told. Once saved, this is "
                "permanent."
            ),
        ),
    ),
    CaseField(
        name="excluded_organisations",
        zh="回避组织",
        en="excluded organisations",
        kind="members",
        required=False,
        maximum=3,
        members=(EXCLUDED_ORGANISATION,),
        hint=(
            "所选组织及其下级的所有人员都将看不到这条记录。保存后不能撤销。",
            (
                "Nobody in or below the organisation can see this record. Once saved, it is "
                "permanent."
            ),
        ),
    ),
)


def route_new_case(change: CaseChange) -> Desk:
    """Give a new case to the nearest desk from its organisation, by default the reporter's."""
    record = change.record
    context = change.context
    if not record.get("organisation_id"):
        own = own_desks(change.by, context)
        person = context.store.copies.person(change.by.volunteer_id)
        if person is None:
            raise FieldMissing(field="organisation_id")
        record["organisation_id"] = own[0].id if own else person["organisation_id"]
    change.move_to(record["organisation_id"])
    return route_case(change)


def route_case(change: CaseChange) -> Desk:
    """Apply the exclusions, and move the case up if its desk has no eligible member.

    Raises NoDesk, ExclusionPermanent.

    Also removes excluded advisers, and links the case to the pauses of those whom it concerns.
    """
    record = change.record
    store = change.context.store
    tree: DeskTree = store.desks.tree()
    for name in EXCLUSION_LISTS:  # an edit may leave them out
        record[name] = record.get(name) or change.before.get(name, [])
    if excluded_ids(change.before) - excluded_ids(record):
        raise errors.ExclusionPermanent
    for row in record.get("excluded_organisations") or ():
        store.copies.known_organisation(row["organisation_id"], "excluded_organisations")
    invitations = record.get("advisers", ())
    advisers = {row["id"]: store.desks.person(row["id"]) for row in invitations}
    if record.get("keep_from"):
        # The text is encrypted, so queries need this flag to find such cases.
        record["has_keep_from"] = True
        readers = store.copies.people([*store.desks.appointee_ids(), *advisers])
        named = (key for key, row in readers.items() if must_not_know(row.get("name", ""), record))
        exclude_people(change, named)
    if invitations:
        record["advisers"] = [
            row for row in invitations if not advisers[row["id"]].is_excluded(record)
        ]
    link_to_pauses(change)
    desk = tree.handling(record)
    if desk is None:
        raise NoDesk
    if desk.id != record["organisation_id"]:
        change.move_to(desk.id)
        record["offered_to"] = None
    return desk


def notify_of_access(change: CaseChange) -> None:
    """Notify the handling desk that the desk above has opened a case."""
    if desk := change.context.store.desks.tree().handling(change.record):
        notify_people(change, CaseOpened, desk.eligible_ids(change.record))


def notify_people(change: CaseChange, contract: type[CaseAlert], person_ids: Iterable[str]) -> None:
    urls = {entry.case_type.collection: entry.url for entry in REGISTERED.values()}
    url = f"{urls[change.collection]}/{change.record['_id']}"
    for person_id in person_ids:
        change.publish(
            contract, volunteer_id=person_id, number=change.record["number"], case_url=url
        )


def exclude_where_named(appointment: CaseChange, case_type: CaseType) -> None:
    """Exclude a new desk member from the earlier cases that name them in ``keep_from``.

    A locked case's text cannot be read, so it counts as naming them: they could unlock it.
    """
    # Lists disclose an encrypted field only if ``list_fields`` names it.
    listing = replace(case_type, list_fields=("keep_from",))
    cases = CaseRepository.joining(appointment, listing)
    member = appointment.context.store.desks.person(appointment.record["volunteer_id"])
    for case in cases.iterate({"has_keep_from": True, "destroyed_at": None}, by=SYSTEM):
        if not case.has_content or must_not_know(member.name, case):
            cases.update(case["_id"], lambda change: exclude_people(change, [member.id]), by=SYSTEM)


def must_not_know(name: str, case: Record) -> bool:
    """Return whether a name appears in the case's text on who must not know of it."""
    return is_named_in(name, case.get("keep_from") or "")


def exclude_people(change: CaseChange, person_ids: Iterable[str]) -> None:
    """Add people to the case's exclusions."""
    new = sorted({*person_ids} - excluded_ids(change.record))
    rows = change.record.get("excluded_people") or []
    change.record["excluded_people"] = rows + [{"person_id": key} for key in new]


def _exclude(change: CaseChange) -> None:
    record = change.record
    organisation_id = change.values.get("organisation_id")
    if not (organisation_id or change.values.get("person_id")):
        raise FieldMissing(field="person_id")
    exclude_people(change, filter(None, [change.values.get("person_id")]))
    if organisation_id and organisation_id not in excluded_ids(record):
        rows = record.get("excluded_organisations") or []
        record["excluded_organisations"] = [*rows, {"organisation_id": organisation_id}]
    _route_after_exclusion(change)


def _recuse(change: CaseChange) -> None:
    exclude_people(change, [change.by.volunteer_id])
    _route_after_exclusion(change)


def _route_after_exclusion(change: CaseChange) -> None:
    try:
        route_case(change)
    except NoDesk:
        raise errors.NoReaderLeft from None


def inherit_case(change: CaseChange) -> None:
    """Move a case to the nearest desk above that has a member who may read it."""
    route_case(change)


def _other_advisers(change: CaseChange) -> list[Record]:
    advisers = change.record.get("advisers", ())
    return [row for row in advisers if row["id"] != change.values["adviser_id"]]


def _invite(change: CaseChange) -> None:
    adviser = change.context.store.desks.person(change.values["adviser_id"])
    until = change.values["until"]
    if not change.today.isoformat() <= until <= (change.today + MAX_INVITATION).isoformat():
        raise errors.InvitationPeriod(field="until")
    is_self = adviser.id == change.by.volunteer_id  # would outlast the member's seat
    is_excluded = adviser.is_excluded(change.record) or must_not_know(adviser.name, change.record)
    born = (change.context.store.copies.person(adviser.id) or {}).get("birth_date") or ""
    if (
        is_self
        or is_excluded
        or not adviser.is_active
        or is_too_young_for_staff(born, change.today)
    ):
        raise errors.AdviserNotEligible(field="adviser_id")
    invitation = {"id": adviser.id, "at": change.at, "until": until}
    change.record["advisers"] = [*_other_advisers(change), invitation]
    notify_people(change, AdviserInvited, [adviser.id])


def _end_invitation(change: CaseChange) -> None:
    remaining = _other_advisers(change)
    if remaining == change.record["advisers"]:
        raise errors.NotAnAdviser(field="adviser_id")
    change.record["advisers"] = remaining


def _offer(change: CaseChange) -> None:
    """Offer the case to another desk, which must accept before it moves."""
    sender = route_case(change)
    receiver = change.context.store.desks.tree().by_id.get(change.values["to_id"])
    if receiver is None or receiver.id == sender.id or not receiver.eligible_ids(change.record):
        raise errors.DeskCannotReceive(field="to_id")
    # Without the person's consent, a case may go only to a desk above.
    if change.values["basis"] != "consent" and not sender.path.startswith(receiver.path):
        raise errors.ConsentNeeded(field="basis")
    change.record["offered_to"] = receiver.id


def _end_offer(change: CaseChange) -> None:
    change.record["offered_to"] = None


def _take_over(change: CaseChange) -> None:
    change.move_to(change.record["offered_to"])
    _end_offer(change)


def _is_offered(record: Record) -> bool:
    return bool(record.get("offered_to"))


HAND_OVER = (
    Transition(
        "hand_over",
        "移交",
        "Hand over",
        when=lambda record: not _is_offered(record),
        inputs=(
            CaseField(
                name="to_id",
                zh="接收单位",
                en="receiving desk",
                kind="organisation",
                options=_receiver_options,
                hint=(
                    "对方接收之前，此事仍由您办理。移交后，原定的办理期限不变。",
                    "The case stays yours until they accept. Deadlines keep running.",
                ),
            ),
            BASIS,
            REASON,
        ),
        on_apply=_offer,
        description=(
            "此事应由其他单位办理的，请选择接收单位并写明理由。",
            "If another desk should handle this, choose it and say why.",
        ),
    ),
    Transition(
        "take_over",
        "接收移交",
        "Accept hand-over",
        access=Access.METADATA,
        when=_is_offered,
        on_apply=_take_over,
    ),
    Transition(
        "decline_hand_over",
        "退回移交",
        "Decline hand-over",
        access=Access.METADATA,
        when=_is_offered,
        inputs=(REASON,),
        on_apply=_end_offer,
        description=("请写明本单位不能接收的理由。", "Say why your desk cannot take this on."),
    ),
    Transition(
        "withdraw_hand_over",
        "撤回移交",
        "Withdraw hand-over",
        when=_is_offered,
        on_apply=_end_offer,
    ),
)


def desk_transitions(states: Iterable[str]) -> tuple[Transition, ...]:
    """Build the transitions of every desk case. Access can also be narrowed after closing."""
    always = tuple(states)
    return (
        # Advisers need have no staff role. The policy still requires access to the case.
        replace(NOTE, role="volunteer"),
        replace(ATTACH, role="volunteer"),
        Transition(
            "invite",
            "邀请协办人",
            "Invite adviser",
            inputs=(
                _ADVISER,
                CaseField(
                    name="until",
                    zh="可查看至",
                    en="last day of access",
                    kind="date",
                    hint=(
                        "过了这一天，协办人就不能再查看这条记录。最长可选一年。",
                        "The adviser can read this record until then, for up to a year.",
                    ),
                ),
                BASIS,
            ),
            on_apply=_invite,
            description=(
                "请律师、社工等协助办理。协办人在期限内可以查看这条记录。",
                "Ask a lawyer or social worker to help. They can read this record until the date.",
            ),
        ),
        Transition(
            "end_invitation",
            "结束协办",
            "Remove adviser",
            sources=always,
            when=lambda record: bool(record.get("advisers")),
            inputs=(_ADVISER,),
            on_apply=_end_invitation,
            description=(
                "选择不再参与办理的协办人。",
                "Choose the adviser who has finished helping.",
            ),
        ),
        Transition(
            "exclude",
            "添加回避",
            "Exclude someone",
            sources=always,
            inputs=(
                replace(EXCLUDED_PERSON, required=False, blank=None, has_alternative=True),
                replace(EXCLUDED_ORGANISATION, required=False, blank=None, has_alternative=True),
                REASON,
            ),
            warning=(
                "回避人员将看不到这条记录，也不会收到通知。保存后不能撤销。",
                "Those excluded cannot see this record, and are not told. This is permanent.",
            ),
            on_apply=_exclude,
            description=(
                "填写不应知道此事的人员或组织（至少填一项），并写明理由。",
                "Name the person or organisation that must not know of this, and say why.",
            ),
        ),
        Transition(
            "recuse",
            "本人回避",
            "Recuse yourself",
            sources=always,
            role="volunteer",
            access=Access.METADATA,
            inputs=(REASON,),
            warning=(
                "回避后，您不能再查看这条记录，且不能撤销。",
                "You will never be able to open this record again.",
            ),
            on_apply=_recuse,
            description=(
                "您与当事人是亲友，或与此事有利害关系的，请写明理由并回避。",
                "If you know those involved or have an interest, say why and stand aside.",
            ),
        ),
        Transition(
            "inherit",
            "无人可办，转上级办理",
            "Moved up: no member could handle it",
            sources=always,
            role="system",
            on_apply=inherit_case,
        ),
    )


def accounts_of(person_ids: Iterable[str], accounts: Accounts) -> list[Record]:
    """Return the replicas of all accounts of the person with these ids."""
    ids = {key for person_id in person_ids for key in accounts.same_person(person_id)}
    return [accounts.rows[key] for key in sorted(ids) if key in accounts.rows]


def load_accounts(pauses: Iterable[Record], context: Context) -> Accounts:
    return Accounts(context.store.copies, (key for pause in pauses for key in pause["person_ids"]))


def concerns(case: Record, accounts: Iterable[Record]) -> bool:
    """Return whether a decrypted case excludes one of the accounts, or has its name or number."""
    texts = [case.get(name) or "" for name in _TEXT_FIELDS]
    for account in accounts:
        labels = {account["name"], account["number"]} - {ERASED_NAME}
        is_named = any(is_named_in(label, text) for label in labels for text in texts)
        if is_named or account["_id"] in excluded_ids(case):
            return True
    return False


def link_to_pauses(change: CaseChange) -> None:
    """Make a request or incident a source of the pauses of the volunteers whom it concerns."""
    store = change.context.store
    pauses = store.pauses.list_unlocked(change.session)
    accounts = load_accounts(pauses, change.context)
    if ids := [
        pause["_id"]
        for pause in pauses
        if concerns(change.record, accounts_of(pause["person_ids"], accounts))
    ]:
        store.pauses.add_source(ids, change.record["_id"], change.session)
