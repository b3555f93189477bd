"""Nominations (推荐), from the review by each level to public notice, award and revocation.

``award`` is the round that a nomination belongs to. ``open_objections`` counts its undecided
objections, and ``until`` is the day from which a family or group may win the title again.
``../store.py`` lists the other stored keys that are not form fields.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import reopen_transition
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import award_rows
from services.registers.records.awards import domain as awards_domain
from services.registers.records.awards.cases.consent import (
    CONSENT,
    EVIDENCE,
    RECORD_CONSENT,
    VETTED,
    WITHDRAW_CONSENT,
    confirmation_field,
    require_confirmation,
)
from services.registers.records.awards.cases.nomination_fields import (
    FIELDS,
    GROUP_ONLY,
    LAYOUT,
    OPINION,
    PERSON_ONLY,
    PHOTO,
)
from services.registers.records.awards.cases.nominee_details import identify_nominee
from services.registers.records.awards.cases.nominees import nominee_conditions
from services.registers.records.awards.cases.policies import NominationPolicy
from services.registers.records.awards.cases.reviews import record_review, start_review
from services.registers.records.awards.domain import (
    ACTIVE,
    BACKGROUND,
    MAX_NOMINATIONS,
    PENDING,
    HeldHonour,
)
from services.registers.records.awards.store import PHOTO_STEP, same_birth_condition
from shared.cases import (
    ATTACH,
    SYSTEM,
    Access,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    Record,
    Transition,
)
from shared.cases.refusals import EncryptionNotConfigured
from shared.cases.schemas import REASON
from shared.conditions import Unmet, as_warnings
from shared.contracts.registers_awards import HonourDecided, ServiceSummaryRequested


def last_notice_day(nomination: Record, award: Record, context: Context) -> date:
    """Count the notice's working days from the day after it appeared, in the current calendar."""
    first = date.fromisoformat(nomination["notice_from"])
    return context.store.calendar.days().after(first, award["notice_days"])


def _notice_stage(nomination: Record, context: Context) -> tuple[str, str] | None:
    """Distinguish a running notice from one that has ended."""
    if nomination["status"] != "on_notice" or not nomination.get("notice_from"):
        return None
    award = context.store.awards.get_round(nomination["award_id"])
    if context.today <= last_notice_day(nomination, award, context):
        return "公示中", "On public notice"
    return "待审定", "Awaiting decision"


def held_honours(
    nomination: Record, context: Context, session: ClientSession | None = None
) -> list[HeldHonour]:
    """List the nominee's other honours: on the service record, from rounds and as declared."""
    store = context.store.awards
    held = {}
    if nomination["nominee_type"] == "person":
        held = store.recorded_honours(store.with_merged_records(nomination["nominee_ids"]))
        held.pop(nomination["_id"], None)
    for other in _find_same_nominee(nomination, {"status": "awarded"}, context, session):
        if not other["until"] or other["until"] > context.today.isoformat():
            held[other["_id"]] = HeldHonour(other["honour"], other["level"])
    return [*held.values(), *(HeldHonour(**row) for row in nomination["earlier_honours"])]


def round_details(award: Record) -> dict[str, object]:
    """Return the values that a nomination copies from its round."""
    copied = {name: award[name] for name in ("level", "nominee_type", "until")}
    return {**copied, "honour": award["title"], "host_id": award["organisation_id"]}


def list_in_round(change: CaseChange, award_id: str, *states: str) -> list[CaseView]:
    where = {"award_id": award_id, "status": {"$in": states}}
    return list(CaseRepository.joining(change, NOMINATIONS).iterate(where, by=SYSTEM))


def count_awarded(award_id: str, context: Context) -> int:
    """Count a round's winners, whoever may read their nominations."""
    where = {"award_id": award_id, "status": "awarded"}
    return CaseRepository(NOMINATIONS, context).count(where, by=SYSTEM)


def disqualify_nominee(change: CaseChange, nomination: Record) -> None:
    """Reject the nominee's pending nominations in the round, even one made after a withdrawal."""
    change.context.store.awards.lock(change.session)
    same_round = {"award_id": nomination["award_id"]}
    others = _find_same_nominee(nomination, same_round, change.context, change.session)
    for case in (nomination, *others):
        if case["status"] in PENDING:
            CaseRepository.joining(change, NOMINATIONS).apply(case["_id"], "disqualify", by=SYSTEM)


def _find_same_nominee(
    nomination: Record, where: Record, context: Context, session: ClientSession | None
) -> list[CaseView]:
    """Find the nominee's other nominations: by account or, if either has none, by name."""
    by_name = {name: nomination[name] for name in ("name_key", "organisation_id", "nominee_type")}
    if nomination["birth_date"]:
        by_name["birth_date"] = same_birth_condition(nomination["birth_date"])
    if nomination["volunteer_id"]:
        # Two accounts of one name are two people, so match only nominations without an account.
        by_name["volunteer_id"] = None
    matches = [by_name]
    if nomination["nominee_type"] == "person":
        ids = context.store.awards.with_merged_records(nomination["nominee_ids"])
        matches.append({"nominee_ids": {"$in": ids}, "nominee_type": "person"})
    where = {**where, "_id": {"$ne": nomination["_id"]}, "$or": matches}
    return list(CaseRepository(NOMINATIONS, context, session).iterate(where, by=SYSTEM))


def _lock_and_get_round(change: CaseChange) -> Record:
    context: Context = change.context
    context.store.awards.lock(change.session)
    return context.store.awards.get_round(change.record["award_id"], change.session)


# Nominating and editing.


def _nominate(change: CaseChange) -> None:
    record = change.record
    award = _lock_and_get_round(change)
    if not awards_domain.accepts_nominations(award, change.today.isoformat()):
        raise awards_domain.NominationsClosed(first=award["starts"], last=award["nominate_by"])
    _check_limits(change)
    record |= {field.name: field.blank for field in FIELDS if field.name not in record}
    record |= round_details(award) | {"summary_request": 0, "open_objections": 0}
    awards_domain.check_public_text(record)
    identify_nominee(change)
    _refuse_duplicate(change)
    if change.by.volunteer_id in record["service_ids"]:
        record["source"] = "self"
    else:
        is_staff = change.by.reaches("organiser", record["organisation_path"])
        record["source"] = "organisation" if is_staff else "person"
    start_review(change)


def _check_limits(change: CaseChange) -> None:
    nominations = CaseRepository.joining(change, NOMINATIONS)
    active = {"award_id": change.record["award_id"], "status": {"$in": ACTIVE}}
    if nominations.count(active, by=SYSTEM) >= MAX_NOMINATIONS:
        raise awards_domain.TooManyNominations(limit=MAX_NOMINATIONS)
    own = nominations.count({**active, "by": change.record["by"]}, by=SYSTEM)
    if own >= awards_domain.MAX_PER_VOLUNTEER and not change.by.has("organiser"):
        raise awards_domain.TooManyNominations(limit=awards_domain.MAX_PER_VOLUNTEER)


def _refuse_duplicate(change: CaseChange) -> None:
    where = {"award_id": change.record["award_id"], "status": {"$in": ACTIVE}}
    if others := _find_same_nominee(change.record, where, change.context, change.session):
        raise awards_domain.AlreadyNominated(number=others[0]["number"])


def _edit(change: CaseChange) -> None:
    """Start again for a different nominee, and restart a notice whose text has changed."""
    record = change.record
    before = change.before
    _lock_and_get_round(change)
    awards_domain.check_public_text(record)
    identify_nominee(change)
    _refuse_duplicate(change)
    # BACKGROUND fields, such as education, are only printed on the form and restart nothing.
    changed = {name for name in before if record[name] != before[name]} - {*BACKGROUND}
    is_other_account = before["volunteer_id"] and "volunteer_id" in changed
    if is_other_account or "name_key" in changed:
        record[PHOTO_STEP] = None
    if is_other_account or changed & {"name_key", "organisation_id"}:
        start_review(change)
    elif record["vetted"] and changed & {*PERSON_ONLY, *GROUP_ONLY, "earlier_honours"}:
        record |= {"status": "reviewed", "vetted": None, "notice_from": None}
    elif record["status"] == "on_notice" and changed & {*awards_domain.PUBLIC_FIELDS}:
        start_notice(change)


def request_summary(change: CaseChange) -> None:
    """Ask the hours service for current totals after each step, until the decision."""
    record = change.record
    record["summary_request"] += 1
    if record["service_ids"] and record["status"] in PENDING:
        change.publish(
            ServiceSummaryRequested,
            nomination_id=record["_id"],
            volunteer_ids=record["service_ids"],
            request=record["summary_request"],
        )


def _rule_conditions(
    nomination: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    award = context.store.awards.get_round(nomination["award_id"], session)
    held = held_honours(nomination, context, session)
    yield from map(Unmet, awards_domain.unmet_rules(award, nomination, held))
    winners = {"award_id": award["_id"], "status": "awarded"}
    for other in _find_same_nominee(nomination, winners, context, session):  # after a profile merge
        yield Unmet(awards_domain.AlreadyNominated(number=other["number"]))


def _review_conditions(
    nomination: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Yield the obstacles to a review or vetting. Unmet rules of the round only warn as yet."""
    yield from nominee_conditions(nomination, context, session)
    yield from as_warnings(_rule_conditions(nomination, context, session))


def _award_conditions(
    nomination: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    yield from nominee_conditions(nomination, context, session)
    yield from _rule_conditions(nomination, context, session)


# Transitions.


def _publish(change: CaseChange) -> None:
    if not change.context.store.data_keys.available:  # objections can only be stored encrypted
        raise EncryptionNotConfigured
    change.context.store.awards.lock(change.session)
    start_notice(change)


def start_notice(change: CaseChange) -> None:
    change.record["notice_from"] = change.today.isoformat()


def _award(change: CaseChange) -> None:
    record = change.record
    award = _lock_and_get_round(change)
    if change.today <= (last := last_notice_day(record, award, change.context)):
        raise awards_domain.AwardNoticeRunning(last=last.isoformat())
    # Withdrawing and nominating again must not evade an objection.
    contested = {"award_id": award["_id"], "open_objections": {"$gt": 0}}
    if record["open_objections"] or _find_same_nominee(
        record, contested, change.context, change.session
    ):
        raise awards_domain.AwardObjectionOpen
    awards_domain.check_room_for_winners(
        award, [record, *list_in_round(change, award["_id"], "awarded")]
    )
    record["awarded_on"] = change.today.isoformat()
    record["for_year"] = min(awards_domain.find_round_year(award), change.today.year)
    _record_result(change)


def correct_year(year: int, change: CaseChange) -> None:
    """Count a winner in her round's corrected year, but not after the year of her award."""
    record = change.record
    record["for_year"] = min(year, int(record["awarded_on"][:4]))
    record["year_correction"] = record.get("year_correction", 0) + 1
    _record_result(change)


def _record_result(change: CaseChange) -> None:
    """Update the statistics and a volunteer's service record after an award or its revocation."""
    record = change.record
    replace_fact_rows(change, award_rows(record))
    if record["volunteer_id"]:
        change.publish(
            HonourDecided,
            honour_id=record["_id"],
            volunteer_id=record["volunteer_id"],
            title=record["honour"],
            unit=_lock_and_get_round(change)["awarded_by"],
            level=record["level"],
            date=record["awarded_on"],
            for_year=record.get("for_year"),
            year_correction=record.get("year_correction", 0),
            organisation_id=record["organisation_id"],
            revocation_reason=change.values.get("reason"),
        )


def _restore(change: CaseChange) -> None:
    """Resume a rejected nomination where it stood. A notice that it had is published again."""
    record = change.record
    award = _lock_and_get_round(change)
    if award["status"] != "open":
        raise awards_domain.RoundClosed
    if record["nominee_type"] != award["nominee_type"]:
        raise awards_domain.RoundRetyped
    others = _find_same_nominee(record, {"award_id": award["_id"]}, change.context, change.session)
    ids = [case["_id"] for case in (record, *others)]
    if change.context.store.awards.has_upheld_objection(ids, change.session):
        raise awards_domain.NomineeDisqualified
    _refuse_duplicate(change)
    _check_limits(change)
    record |= round_details(award) | {"notice_from": None}
    if not record["pending_levels"]:
        record["status"] = "vetted" if record["vetted"] else "reviewed"


def _erase(change: CaseChange) -> None:
    """Erase a nominee who has no account.

    An open objection blocks this, or it could be evaded by erasing and nominating again.
    """
    require_confirmation(change)
    if change.record["open_objections"]:
        raise awards_domain.ErasureAwaitsObjection
    change.record |= change.context.store.awards.erase_details(change.record, change.session)


NOMINATIONS: CaseType = CaseType(
    "nomination",
    ("评选推荐", "Nominations"),
    "nominations",
    noun=("推荐", "nomination"),
    policy=NominationPolicy(),
    number_prefix="荐",
    editable=True,
    fields=FIELDS,
    list_fields=("name", "honour", "organisation_id"),
    states={
        "nominated": ("待逐级审核", "Under review"),
        "reviewed": ("待资格审查", "Awaiting vetting"),
        "vetted": ("待公示", "Ready for public notice"),
        "on_notice": ("已发布公示", "Notice published"),
        "awarded": ("已授予", "Awarded"),
        "rejected": ("未入选", "Not selected"),
        "withdrawn": ("已撤回", "Withdrawn"),
        "revoked": ("已撤销", "Revoked"),
    },
    stage=_notice_stage,
    layout=LAYOUT,
    transitions=(
        Transition(
            "review",
            "审核通过",
            "Endorse",
            sources=("nominated",),
            inputs=(OPINION,),
            conditions=_review_conditions,
            on_apply=record_review,
        ),
        Transition(
            "vet",
            "资格审查",
            "Record vetting",
            target="vetted",
            sources=("reviewed",),
            inputs=(VETTED, *EVIDENCE),
            conditions=_review_conditions,
            on_apply=require_confirmation,
        ),
        CONSENT,
        RECORD_CONSENT,
        Transition(
            "publish",
            "发布公示",
            "Publish notice",
            target="on_notice",
            sources=("vetted",),
            conditions=_award_conditions,
            on_apply=_publish,
        ),
        Transition(
            "award",
            "授予荣誉",
            "Make award",
            target="awarded",
            sources=("on_notice",),
            inputs=(
                CaseField(name="decision", zh="决定文号", en="decision reference", required=False),
            ),
            conditions=_award_conditions,
            on_apply=_award,
        ),
        replace(ATTACH, sources=ACTIVE),
        Transition(PHOTO_STEP, "上传照片", "Add photo", sources=ACTIVE, inputs=(PHOTO,)),
        Transition(
            # This needs no hook: ``on_save`` requests a new summary after every transition.
            "refresh",
            "更新服务记录",
            "Update service record",
            sources=PENDING,
            when=lambda record: bool(record["service_ids"]),
        ),
        Transition(
            "reject",
            "不予入选",
            "Reject",
            target="rejected",
            sources=PENDING,
            inputs=(REASON,),
            description=("请写明不予入选的理由。", "Say why this nomination is rejected."),
        ),
        replace(
            reopen_transition(sources=("rejected",), target="nominated", role="coordinator"),
            when=lambda record: bool(record["name_key"]),  # it has not been erased
            on_apply=_restore,
        ),
        WITHDRAW_CONSENT,
        Transition(
            "withdraw",
            "撤回推荐",
            "Withdraw nomination",
            target="withdrawn",
            sources=PENDING,
            role="volunteer",
            access=Access.METADATA,
            inputs=(REASON,),
            description=(
                "请写明不再参加本次评选的理由。",
                "Say why this nomination leaves the round.",
            ),
        ),
        Transition(
            "revoke",
            "撤销荣誉",
            "Revoke award",
            target="revoked",
            sources=("awarded",),
            inputs=(
                replace(
                    REASON, hint=("获奖人会看到您填写的理由。", "The winner will see your reason.")
                ),
            ),
            on_apply=_record_result,
        ),
        Transition(
            "erase",
            "删除个人信息",
            "Erase personal data",
            sources=(*ACTIVE, "rejected", "withdrawn", "revoked"),
            when=lambda record: not record["volunteer_id"],
            inputs=(
                confirmation_field(
                    "应被推荐对象要求，永久删除本推荐的姓名、文字和附件；尚未决定的推荐随之撤回",
                    "at the nominee's request, permanently delete this nomination's name, text and "
                    "files, and withdraw it if it is pending",
                ),
            ),
            on_apply=_erase,
            warning=("删除的个人信息不能恢复。", "Erased personal data cannot be restored."),
        ),
        Transition(
            "restart_notice",
            "重新公示",
            "Notice restarted",
            sources=("on_notice",),
            role="system",
            on_apply=start_notice,
        ),
        Transition(
            "disqualify",
            "异议成立",
            "Objection upheld",
            target="rejected",
            sources=PENDING,
            role="system",
        ),
        Transition(
            "lapse", "评选结束", "Round closed", target="rejected", sources=PENDING, role="system"
        ),
    ),
    on_create=_nominate,
    on_edit=_edit,
    on_save=request_summary,
    description=(
        "为评选推荐人选，并在这里跟进审核进度。",
        "Nominate someone for an award, and follow the review here.",
    ),
)
