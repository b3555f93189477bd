"""The transitions of every desk case: notes, files, advisers, exclusions and moving up."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta

from services.registers.casework.rights_desk.cases.exclusions import exclude_people, must_not_know
from services.registers.casework.rights_desk.cases.fields import (
    BASIS,
    EXCLUDED_ORGANISATION,
    EXCLUDED_PERSON,
    REASON,
)
from services.registers.casework.rights_desk.cases.policy import SUSPENDED, list_suspended_advisers
from services.registers.casework.rights_desk.cases.routing import (
    inherit_case,
    notify_people,
    route_case,
)
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.desks import NoDesk, excluded_ids
from shared.cases import ATTACH, NOTE, Access, CaseChange, CaseField, Record, Transition
from shared.cases.refusals import FieldMissing
from shared.contracts.registers import AdviserInvited
from shared.time.births import is_too_young_for_staff

MAX_INVITATION = timedelta(days=365)


_ADVISER = CaseField(name="adviser_id", zh="协办人", en="adviser", kind="person")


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


def _other_advisers(change: CaseChange) -> list[Record]:
    advisers = change.record.get("advisers", ())
    return [row for row in advisers if row["id"] != change.values["adviser_id"]]


def _invite(change: CaseChange) -> None:
    until = change.values["until"]
    if not change.today.isoformat() <= until <= (change.today + MAX_INVITATION).isoformat():
        raise errors.InvitationPeriod(field="until")
    _grant_invitation(change, until)


def _confirm_adviser(change: CaseChange) -> None:
    adviser_id = change.values["adviser_id"]
    if adviser_id not in list_suspended_advisers(change.record, change.context):
        raise errors.AdviserNotSuspended(field="adviser_id")
    invitation = next(row for row in change.record["advisers"] if row["id"] == adviser_id)
    _grant_invitation(change, invitation["until"])


def _grant_invitation(change: CaseChange, until: str) -> None:
    adviser = change.context.store.desks.person(change.values["adviser_id"])
    is_self = adviser.id == change.by.volunteer_id  # would outlast the member's seat
    is_excluded = adviser.is_excluded(change.record) or must_not_know(adviser.name, change.record)
    born = (change.context.store.replicas.person(adviser.id) or {}).get("birth_date") or ""
    if (
        is_self
        or is_excluded
        or not adviser.is_active
        or is_too_young_for_staff(born, change.today)
    ):
        raise errors.AdviserNotEligible(field="adviser_id")
    invitation = {"id": adviser.id, "at": change.at, "until": until}
    change.record["advisers"] = [*_other_advisers(change), invitation]
    if suspended_ids := change.record.get(SUSPENDED):
        change.record[SUSPENDED] = [key for key in suspended_ids if key != adviser.id]
    notify_people(change, AdviserInvited, [adviser.id])


def _end_invitation(change: CaseChange) -> None:
    remaining = _other_advisers(change)
    if remaining == change.record["advisers"]:
        raise errors.NotAnAdviser(field="adviser_id")
    change.record["advisers"] = remaining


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
            "confirm_adviser",
            "确认继续协办",
            "Confirm adviser",
            when=lambda record: any(
                row["id"] in record.get(SUSPENDED, ()) for row in record.get("advisers", ())
            ),
            inputs=(_ADVISER,),
            on_apply=_confirm_adviser,
            description=(
                "协办人卸任工作角色后，不能再查看这条记录。仍需她协办的，请确认。",
                "An adviser who leaves a staff role loses access. Confirm her if she still helps.",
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
