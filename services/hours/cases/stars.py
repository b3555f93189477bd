"""Applications for a star rating, used where the rule ``stars_on_application`` is on.

A case is one record in a submit-and-decide workflow (see shared.cases).
"""

from dataclasses import replace

from services.hours.domain.journals import volunteer_account
from services.hours.domain.stars import current_star, star_for_minutes
from services.hours.operations.tell import star_reached_event
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.context import request_id
from shared.contracts.hours_rewards import StarDeclined
from shared.refusal import Conflict, Forbidden, Invalid, NotFound, NotYet
from shared.storage.outbox import pack_events


class NoSuchApplication(NotFound):
    """Raised when no application has the given id."""

    zh = "没有这条星级申请。"
    en = "Star application not found."


class NotOnApplication(Conflict):
    """Raised when the applicant's organisation awards stars automatically."""

    zh = "您所在组织的星级自动授予，无需申请。"
    en = "Your organisation awards stars automatically. You do not need to apply."


class NoStarToApplyFor(Conflict):
    """Raised when the volunteer's hours do not qualify for a higher star rating."""

    zh = "您的服务时长尚未达到更高星级的标准。"
    en = "You do not have enough hours for a higher star rating yet."


class ApplicationDecided(Conflict):
    """Raised when an application has already been decided."""

    zh = "这条星级申请已有处理结果。"
    en = "This application has already been decided."


class OwnApplication(Forbidden):
    """Raised when a coordinator reviews their own application."""

    zh = "不能审核自己的星级申请。"
    en = "You cannot review your own application."


class WhyMissing(Invalid):
    """Raised when an application is declined without a reason."""

    zh = "驳回时请填写原因。"
    en = "Enter a reason for rejecting the application."


def _prepare_application(case: Case) -> Record | None:
    """Apply for the highest star the caller qualifies for, or return their open application."""
    store, volunteer_id = case.context.store, case.by.volunteer_id
    person = store.copies.person(volunteer_id)
    if person is None:
        raise NotYet
    rules = store.rules.book().rules_for(person["organisation_path"], case.today)
    if not rules.stars_on_application:
        raise NotOnApplication
    if pending := case.rows.standing(volunteer_id, case.session):
        return pending
    name = volunteer_account(volunteer_id)
    account = store.accounts.get_many([name], case.session).get(name, {"minutes": 0})
    star = star_for_minutes(account["minutes"], rules.stars)
    if star <= current_star(
        account, star, store.cases.granted_star(volunteer_id, case.session), on_application=True
    ):
        raise NoStarToApplyFor
    organisation = {name: person[name] for name in ("organisation_id", "organisation_path")}
    case.record |= {
        "volunteer_id": volunteer_id,
        **organisation,
        "star": star,
        "minutes": account["minutes"],
    }
    case.record["standing"] = volunteer_id
    return None


def _publish_star_awarded(case: Case) -> None:
    """Publish the award under the event id an automatic award would have, so it is sent once."""
    row = case.record
    event = star_reached_event(
        row["volunteer_id"], row["star"], row["minutes"], case.at, request_id.get()
    )
    case.facts += pack_events([event])


def _publish_star_declined(case: Case) -> None:
    row = case.record
    case.tell(
        StarDeclined,
        volunteer_id=row["volunteer_id"],
        star=row["star"],
        reason=row["decision"]["reason"],
    )


REASON = Field(
    name="reason",
    zh="理由",
    en="reason",
    least=2,
    most=500,
    missing=WhyMissing,
    hint=(
        "驳回时必填，本人会看到。",
        "Required if you reject the application. The volunteer will see this.",
    ),
)
_NOT_THE_APPLICANT = {"volunteer_id": OwnApplication}
STARS = Kind(
    "application",
    ("星级申请", "Star rating applications"),
    "star_applications",
    noun=("星级申请", "star application"),
    fields=(
        Field(name="volunteer_id", zh="志愿者", en="volunteer", kind="person", asked=False),
        Field(name="star", zh="申请的星级", en="star rating", kind="number", asked=False),
        Field(
            name="minutes",
            zh="申请时的服务时长",
            en="hours at application",
            kind="minutes",
            asked=False,
            about="Minutes volunteered at the time of the application.",
        ),
    ),
    states={
        "open": ("待处理", "Pending"),
        "granted": ("已授予", "Awarded"),
        "declined": ("已驳回", "Rejected"),
    },
    steps=(
        Step(
            "grant",
            "授予",
            "Award star",
            to="granted",
            at="decide",
            mark="decision",
            asks=(replace(REASON, needed=False, blank=None),),
            never=_NOT_THE_APPLICANT,
            then=_publish_star_awarded,
        ),
        Step(
            "decline",
            "驳回",
            "Reject",
            to="declined",
            at="decide",
            mark="decision",
            asks=(REASON,),
            never=_NOT_THE_APPLICANT,
            then=_publish_star_declined,
        ),
    ),
    files="volunteer",
    begin=_prepare_application,
    about=(
        "在此审核志愿者的星级申请（仅适用于星级须申请的单位）。",
        "Review applications from organisations that do not award stars automatically.",
    ),
    missing=NoSuchApplication,
    settled=ApplicationDecided,
)
