"""Evaluations of a volunteer's service at an activity, by its organiser or a beneficiary.

Order 67, articles 10 and 11, requires a dated record within ten working days of the activity.
Beneficiaries have no account, so an organiser enters their evaluation and their name.
"""

from datetime import date, timedelta
from typing import Any

from services.hours.benefits.recognition.cases.records import (
    RECORD_OPTIONS,
    VOLUNTEER_FIELD,
    get_subject,
    record_policy,
    revocation_transitions,
)
from services.hours.benefits.recognition.domain import (
    ORGANISER,
    SERVED,
    AlreadyEvaluated,
    NoSuchActivity,
    NotOverYet,
    SpeakerMissing,
    WasNotThere,
)
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    Record,
)
from shared.pages.words import day
from shared.security.auth import Identity

_LOOK_BACK = timedelta(days=92)


def _prepare_evaluation(change: CaseChange) -> None:
    """Validate a new evaluation and add its activity details and due date.

    Raises NoSuchActivity, OutOfScope, AboutOneself (the caller is the subject), NoSuchVolunteer,
    SpeakerMissing (the beneficiary is not named), NotOverYet, WasNotThere (no recorded attendance),
    AlreadyEvaluated.
    """
    store = change.context.store
    values = change.values
    activity = store.replicas.activity(values["activity_id"])
    if activity is None:
        raise NoSuchActivity(field="activity_id")
    change.by.must_reach("organiser", store.replicas.path_of(activity))
    volunteer_id = get_subject(change)["_id"]
    # A beneficiary's evaluation (``SERVED``) must name its author, and an organiser's must not.
    if (values["kind"] == SERVED) is (values["said_by"] is None):
        raise SpeakerMissing(field="said_by")
    if activity["end"] > change.at:
        raise NotOverYet
    if not store.services.has_attended(volunteer_id, activity):
        raise WasNotThere(field="volunteer_id")
    unique_key = ":".join((activity["_id"], volunteer_id, values["kind"]))
    if CaseRepository.joining(change, EVALUATIONS).count({"standing": unique_key}, by=SYSTEM):
        raise AlreadyEvaluated
    due = _due_day(activity, change.context)
    change.record |= {
        "activity_title": activity["title"],
        "organisation_id": activity["organisation_id"],
        "organisation_path": activity["organisation_path"],
        "date": change.today.isoformat(),
        "due": due.isoformat(),
        "late": change.today > due,
        "standing": unique_key,
    }


def _due_day(activity: Record, context: Any) -> date:
    """Return the deadline for recording an activity's evaluations."""
    ended: date = activity["end"].astimezone(context.zone).date()
    rules = context.store.rules.book()
    working_days = rules.value("recording_days", activity["organisation_path"], ended)
    deadline: date = context.store.calendar.days().after(ended, working_days)
    return deadline


def _activity_choices(by: Identity, context: Any) -> list[tuple[str, str]]:
    """Return the caller's activities that ended in the last three months, as choices."""
    now = context.clock()
    paths = by.paths("organiser")
    activities = context.store.replicas.ended_activities(paths, now - _LOOK_BACK, now)
    return [
        (activity["_id"], f"{day(activity['end'])} {activity['title']}") for activity in activities
    ]


EVALUATIONS: CaseType = CaseType(
    "evaluation",
    ("服务评价", "Evaluations"),
    "evaluations",
    fields=(
        VOLUNTEER_FIELD,
        CaseField(
            name="activity_id", zh="活动", en="activity", kind="id", options=_activity_choices
        ),
        CaseField(name="activity_title", zh="活动", en="activity", computed=True),
        CaseField(
            name="kind",
            zh="评价类型",
            en="evaluation type",
            kind="choice",
            choices={
                ORGANISER: ("活动负责人评价", "By the organiser"),
                SERVED: ("服务对象评价", "By a beneficiary"),
            },
        ),
        CaseField(
            name="score",
            zh="评分",
            en="score",
            kind="number",
            minimum=1,
            maximum=5,
            about="From 1 (lowest) to 5 (highest).",
            hint=("5分最好。", "5 is the highest."),
        ),
        CaseField(name="late", zh="超过期限", en="late", kind="yes", computed=True),
        CaseField(
            name="said_by",
            zh="服务对象",
            en="beneficiary's name",
            minimum=1,
            maximum=100,
            required=False,
            blank=None,
            hint=(
                "评价来自服务对象的，请填写其姓名或称呼。",
                "If a beneficiary gave the evaluation, enter their name.",
            ),
        ),
        CaseField(name="text", zh="评语", en="comments", maximum=1000, required=False),
        CaseField(name="date", zh="日期", en="date", kind="date", computed=True),
        CaseField(
            name="due",
            zh="登记期限",
            en="due",
            kind="date",
            computed=True,
            about="The deadline under Order 67, article 11.",
        ),
    ),
    layout=Layout(
        columns=(
            "volunteer_id",
            "activity_title",
            "kind",
            "score",
            ListColumn("date", ("评价日期", "Evaluated on")),
            "status",
        ),
        heading=("volunteer_id",),
        badges=("kind", "late"),
        lead=("text", "score"),
    ),
    transitions=revocation_transitions(lambda: EVALUATIONS),
    policy=record_policy("organiser"),
    on_create=_prepare_evaluation,
    description=(
        "请在活动结束后十个工作日内登记。",
        "Record it within ten working days of the activity.",
    ),
    **RECORD_OPTIONS,
)
