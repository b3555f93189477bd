"""Applications for a star rating, used where the rule ``stars_on_application`` is on."""

from collections.abc import Iterator
from dataclasses import replace

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.account_types import Account
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.ledger.domain.merges import origin_field
from services.hours.core.ledger.operations.events import star_reached_event
from services.hours.core.rules.domain.stars import current_star, star_for_minutes
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.layout import Cell
from shared.conditions import Unmet, as_warnings, status_conditions
from shared.context import request_id
from shared.contracts.hours_rewards import StarDeclined
from shared.language.numerals import star_name
from shared.pages.words import stars
from shared.refusal import Conflict, Forbidden, Invalid, NotFound, NotYet
from shared.replicas.conditions import kept_profile, membership_conditions
from shared.storage.outbox import pack_events


class NoSuchApplication(NotFound):
    zh = "没有这条星级申请。"
    en = "Star rating request not found."


class NotOnApplication(Conflict):
    zh = "您所在组织的星级自动授予，无需申请。"
    en = "Your organisation awards stars automatically. You do not need to apply."


class NoStarToApplyFor(Conflict):
    zh = "您的服务时长尚未达到更高星级的标准。"
    en = "You do not have enough hours for a higher star rating yet."


class StarHoursTooLow(Conflict):
    """Raised when the applicant's hours or the thresholds have changed since the application."""

    zh = "该志愿者现有服务时长{hours:g}小时，按现行标准达不到{star_zh}。"
    en = "The volunteer now has {hours:g} h, which is not enough for a rating of {star}."


class StarAlreadyHeld(Conflict):
    """Raised when the applicant has got the rating in another way, such as a merge."""

    zh = "该志愿者已有这一星级。"
    en = "The volunteer already has this star rating."


class StarsNowAutomatic(Conflict):
    """A warning that the applicant's organisation no longer asks for applications."""

    zh = "该志愿者所在组织已改为自动评星，不再需要申请。"
    en = "The volunteer's organisation now awards stars automatically."


class ApplicationDecided(Conflict):
    zh = "这条星级申请已有处理结果。"
    en = "This request has already been decided."


class OwnApplication(Forbidden):
    zh = "不能审核自己的星级申请。"
    en = "You cannot review your own request."


class WhyMissing(Invalid):
    zh = "驳回时请填写原因。"
    en = "Enter a reason for rejecting the request."


def _prepare_application(change: CaseChange) -> Record | None:
    """Apply for the highest star the caller qualifies for, or return their open application."""
    store = change.context.store
    volunteer_id = change.by.volunteer_id
    person = store.replicas.person(volunteer_id)
    if person is None:
        raise NotYet
    rules = store.rules.book().rules_for(person["organisation_path"], change.today)
    if not rules.stars_on_application:
        raise NotOnApplication
    applications = CaseRepository.joining(change, STARS)
    # ``standing`` is a uniqueness key: the volunteer's id, while her application is open.
    if pending := applications.find_one({"standing": volunteer_id}, by=SYSTEM):
        return pending
    account = _get_account(volunteer_id, change.context, change.session)
    star = star_for_minutes(account["minutes"], rules.stars)
    if star <= current_star(
        account,
        star,
        store.star_applications.granted_star(volunteer_id, change.session),
        on_application=True,
    ):
        raise NoStarToApplyFor
    organisation = {name: person[name] for name in ("organisation_id", "organisation_path")}
    change.record |= {
        "volunteer_id": volunteer_id,
        **organisation,
        "star": star,
        "minutes": account["minutes"],
    }
    change.record["standing"] = volunteer_id
    return None


def _get_account(volunteer_id: str, context: Context, session: ClientSession | None) -> Account:
    name = volunteer_account(volunteer_id)
    return context.store.accounts.get_many([name], session).get(name, {"minutes": 0})


def _star_conditions(
    application: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require an active applicant whose hours earn the star under today's rules."""
    store = context.store
    star = application["star"]
    person = kept_profile(store.replicas, application["volunteer_id"], session)
    yield from status_conditions(person)
    path = person.get("organisation_path") or application["organisation_path"]
    rules = store.rules.book().rules_for(path, context.today)
    account = _get_account(person["_id"], context, session)
    granted = store.star_applications.granted_star(person["_id"], session)
    if star_for_minutes(account["minutes"], rules.stars) < star:
        # Round down to a tenth of an hour: 5,999 minutes show as 99.9.
        hours = account["minutes"] // 6 / 10
        yield Unmet(StarHoursTooLow(hours=hours, star=star, star_zh=star_name(star, "zh")))
    elif not rules.stars_on_application:
        yield Unmet(StarsNowAutomatic(), blocks=False)
    elif current_star(account, star, granted, on_application=True) == star:
        yield Unmet(StarAlreadyHeld())
    yield from as_warnings(
        membership_conditions(store.replicas, person, application["organisation_id"])
    )


def _publish_star_awarded(change: CaseChange) -> None:
    """Publish the award under the event id an automatic award would have, so it is sent once."""
    row = change.record
    key = kept_profile(change.context.store.replicas, row["volunteer_id"], change.session)["_id"]
    minutes = _get_account(key, change.context, change.session)["minutes"]
    event = star_reached_event(key, row["star"], minutes, change.at, request_id.get())
    change.events += pack_events([event])


def _publish_star_declined(change: CaseChange) -> None:
    row = change.record
    change.publish(
        StarDeclined,
        volunteer_id=row["volunteer_id"],
        star=row["star"],
        reason=row["decision"]["reason"],
        **origin_field(row),
    )


def _star_cell(application: Record) -> Cell:
    return Cell(stars(application["star"]), order=application["star"])


REASON = CaseField(
    name="reason",
    zh="理由",
    en="reason",
    minimum=2,
    maximum=500,
    missing_error=WhyMissing,
    hint=(
        "驳回时请填写理由，志愿者会看到。",
        "Required if you reject the application. The volunteer will see this.",
    ),
)
_NOT_THE_APPLICANT = {"volunteer_id": OwnApplication}
STARS: CaseType = CaseType(
    "application",
    ("星级申请", "Star rating requests"),
    "star_applications",
    noun=("星级申请", "star rating request"),
    fields=(
        CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person", computed=True),
        CaseField(name="star", zh="申请的星级", en="star rating", kind="number", computed=True),
        CaseField(
            name="minutes",
            zh="申请时的服务时长",
            en="hours at application",
            kind="minutes",
            computed=True,
            about="Minutes volunteered at the time of the application.",
        ),
    ),
    states={
        "open": ("待处理", "Pending"),
        "granted": ("已授予", "Awarded"),
        "declined": ("已驳回", "Rejected"),
    },
    layout=Layout(
        columns=(
            "volunteer_id",
            "organisation",
            ListColumn("star", ("申请的星级", "Star rating"), value=_star_cell),
            "minutes",
            ListColumn("at", ("申请日期", "Requested on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("star", "minutes"),
    ),
    transitions=(
        Transition(
            "grant",
            "授予",
            "Award star",
            target="granted",
            route="decide",
            stored_as="decision",
            inputs=(replace(REASON, required=False, blank=None),),
            barred=_NOT_THE_APPLICANT,
            conditions=_star_conditions,
            on_apply=_publish_star_awarded,
        ),
        Transition(
            "decline",
            "驳回",
            "Reject",
            target="declined",
            route="decide",
            stored_as="decision",
            inputs=(REASON,),
            barred=_NOT_THE_APPLICANT,
            on_apply=_publish_star_declined,
        ),
    ),
    policy=RolePolicy(create_role="volunteer", owner_field="volunteer_id"),
    review_queue=True,
    on_create=_prepare_application,
    description=(
        "计时规则设为“星级须申请”的，志愿者的申请在此审核。",
        "Review requests from organisations that do not award stars automatically.",
    ),
    not_found_error=NoSuchApplication,
    wrong_state_error=ApplicationDecided,
)
