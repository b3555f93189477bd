"""The case type for incidents, and the reporter's view of one.

The federation must promptly report each one to higher levels, state its position and act
(三个及时).

An incident goes at once to every desk from the nearest up to the county's, and each must
acknowledge it.
"""

from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import TypedDict

from services.registers.casework.rights_desk.cases.alert_lists import reported_cases
from services.registers.casework.rights_desk.cases.alert_rows import alert_rows
from services.registers.casework.rights_desk.cases.alerts import Alerts, end_alerts, stop_escalation
from services.registers.casework.rights_desk.cases.announcements import announce_work
from services.registers.casework.rights_desk.cases.escalation import (
    ALERT_DEADLINE,
    ESCALATION,
    AlertPolicy,
    acknowledgement,
)
from services.registers.casework.rights_desk.cases.fields import (
    DESK,
    EXCLUSION_FIELDS,
    REASON,
    organisation_options,
)
from services.registers.casework.rights_desk.cases.help_requests.requests import (
    HELP_REQUESTS,
    assess_danger,
)
from services.registers.casework.rights_desk.cases.policy import desk_filters
from services.registers.casework.rights_desk.cases.routing import (
    notify_of_access,
    route_case,
    route_new_case,
)
from services.registers.casework.rights_desk.cases.transitions import desk_transitions
from services.registers.casework.rights_desk.domain.alerts import waiting_desk_ids
from services.registers.casework.rights_desk.domain.desks import up_to_county
from services.registers.casework.rights_desk.domain.help_requests import (
    DANGERS,
    check_can_close,
    is_age_unknown,
)
from services.registers.casework.rights_desk.views import AlertStatus, alert_statuses
from services.registers.context import Context
from services.registers.core.case_forms.store import collections
from shared.cases import (
    AccessRules,
    CaseChange,
    CaseField,
    CaseType,
    Deadline,
    Fact,
    FormGroup,
    Layout,
    Record,
    Retention,
    Sensitivity,
    Transition,
    minutes,
)
from shared.cases.policy import Caller
from shared.cases.repository import PAGE_SIZE
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.storage.paging import CursorPage

URL = "/desk/incidents"
ALERTS = Alerts(URL, up_to_county, is_for_all_cases=True)
_ONE_DAY = minutes(24 * 60)
_STATES = {
    "open": ("已上报", "Reported"),
    "stated": ("已表明态度", "Position stated"),
    "acting": ("处置中", "Action under way"),
    "closed": ("已办结", "Closed"),
    "void": ("已作废", "Void"),
}
_UNFINISHED = ("open", "stated", "acting")
_SAFETY = ("police_report", "safety_plan")


_optional = partial(CaseField, required=False, blank=None)


class IncidentInFuture(Invalid):
    zh = "发生时间不能晚于现在。"
    en = "The time of the incident cannot be in the future."


class IncidentPolicy(AlertPolicy):
    """Every desk that an incident was reported to reads it and can act. The reporter does not."""

    alerted_transitions = (
        *AlertPolicy.alerted_transitions,
        *_SAFETY,
        "state_position",
        "act",
        "exclude",
    )

    def rules(self, caller: Caller) -> AccessRules:
        rules = super().rules(caller)
        alerted = desk_filters("alerts.desk_id", self.desks(caller))
        return replace(rules, content=[*rules.content, *alerted])

    def check_export(self, caller: Caller, record: Record) -> None:
        if not self.is_alerted(caller, record):
            super().check_export(caller, record)


def _on_create(change: CaseChange) -> None:
    record = change.record
    if organisation_id := record.get("place_id"):
        change.context.store.replicas.known_organisation(organisation_id, "place_id")
        record["organisation_id"] = organisation_id
    route_new_case(change)
    _assess(change)


def _on_edit(change: CaseChange) -> None:
    route_case(change)
    _assess(change)


def _assess(change: CaseChange) -> None:
    """Refuse a time in the future, then flag the duties that follow from danger."""
    if (change.record.get("occurred_at") or change.at) > change.at:
        raise IncidentInFuture(field="occurred_at")
    assess_danger(change)


def _on_save(change: CaseChange) -> None:
    record = change.record
    if record["status"] in _UNFINISHED:
        # Reporting an incident does not acknowledge it, even if a desk member reports it.
        alerted_ids = ALERTS.update(change, actor_acknowledges=bool(change.before))
        announce_work(change, URL, is_finished=False, alerted_ids=alerted_ids)
    else:
        stop_escalation(change)
        end_alerts(change)
        announce_work(change, URL, is_finished=True)
    day = record["at"].astimezone(change.context.zone).date().isoformat()
    change.set_facts([] if record["status"] == "void" else [Fact("incidents", day)])


def _set_progress(change: CaseChange) -> None:
    """Set the status to the furthest step taken. Acting may precede stating a position."""
    record = change.record
    record["status"] = next((state for state in ("acting", "stated") if record.get(state)), "open")


def _text_input(zh: str, en: str) -> tuple[CaseField]:
    return (CaseField(name="text", zh=zh, en=en, minimum=1, maximum=5000),)


INCIDENTS = CaseType(
    "incident",
    ("事件报告", "Incidents"),
    collections.INCIDENTS,
    noun=("事件", "incident"),
    description=(
        "发现侵害妇女儿童权益的事件，请立即上报，再登记妇联的表态和采取的行动。",
        (
            "When a woman or child is harmed: report it at once, then record the federation's "
            "official position and the action taken."
        ),
    ),
    confidential=True,
    number_prefix="事",
    policy=IncidentPolicy(),
    editable=True,
    fields=(
        CaseField(
            name="dangers",
            zh="危险情形",
            en="danger",
            kind="choices",
            required=False,
            choices=DANGERS,
            hint=(
                "无（限制）民事行为能力人，如因病、因残不能照顾自己的人。",
                "An adult lacking capacity is too ill or disabled to look after themselves.",
            ),
        ),
        CaseField(
            name="what",
            zh="事件情况",
            en="what happened",
            minimum=1,
            maximum=5000,
            hint=("用一句话写清发生了什么即可。", "One sentence is enough."),
        ),
        _optional(
            name="place_id",
            zh="发生地",
            en="where it happened",
            kind="organisation",
            options=organisation_options,
            hint=(
                "不选发生地，则报给您所在地妇联的权益岗。",
                "If you leave this empty, it goes to the desks for your own area.",
            ),
        ),
        _optional(
            name="occurred_at",
            zh="发生时间",
            en="when it happened",
            kind="moment",
            sensitivity=Sensitivity.ENCRYPTED,
        ),
        _optional(
            name="source",
            zh="线索来源",
            en="how it became known",
            kind="choice",
            choices={
                "request": ("求助", "Help request"),
                "visit": ("走访", "Visit"),
                "media": ("媒体", "Media"),
                "online": ("网络", "Online"),
                "other": ("其他", "Other"),
            },
        ),
        CaseField(
            name="persons",
            zh="涉及人员",
            en="people involved",
            required=False,
            maximum=1000,
            sensitivity=Sensitivity.MASKED,
        ),
        CaseField(
            name="measures",
            zh="已采取的措施",
            en="steps already taken",
            required=False,
            maximum=1000,
        ),
        _optional(name="phone", zh="报告人电话", en="reporter's phone", kind="phone"),
        *EXCLUSION_FIELDS,
        replace(DESK, computed=True),
    ),
    list_fields=("dangers", "place_id", "organisation_id"),
    layout=Layout(
        columns=("number", "dangers", "place_id", "organisation_id", "at", "next_due", "status"),
        subtitle=("organisation_id",),
        lead=("what", "dangers", "measures", "keep_from"),
        form_groups=(
            FormGroup(
                ("需回避人员", "Who must not know"), tuple(field.name for field in EXCLUSION_FIELDS)
            ),
            FormGroup(
                ("时间、地点和其他情况", "When, where and other details"),
                ("place_id", "occurred_at", "source", "phone", "persons", "measures"),
            ),
        ),
    ),
    states=_STATES,
    transitions=(
        acknowledgement(_STATES),
        *map(HELP_REQUESTS.transition, _SAFETY),
        Transition(
            "state_position",
            "表明态度",
            "State position",
            target="stated",
            sources=_UNFINISHED,
            inputs=_text_input("态度及表达方式", "position, and how it was made known"),
            on_apply=_set_progress,
            description=(
                "写明妇联对此事的态度，以及向谁、以什么方式表达。",
                "State the federation's position, and how and to whom it was given.",
            ),
        ),
        Transition(
            "act",
            "登记行动",
            "Record action",
            target="acting",
            sources=_UNFINISHED,
            inputs=_text_input("采取的行动", "action taken"),
            description=(
                "写明妇联做了什么，如看望当事人、联系有关部门。",
                "Say what the federation did, such as a visit or a call to an agency.",
            ),
        ),
        Transition(
            "close",
            "办结",
            "Close incident",
            target="closed",
            sources=("acting",),
            inputs=_text_input("处理结果", "outcome"),
            on_apply=lambda change: check_can_close(change.record),
            description=(
                "写明事件的处理结果和当事人的现状。",
                "Say how the incident ended, and how those affected are doing.",
            ),
        ),
        *ESCALATION,
        *desk_transitions(_STATES),
        *map(HELP_REQUESTS.transition, ("require_police_report", "cancel_police_report")),
        replace(HELP_REQUESTS.transition("void"), sources=_UNFINISHED),
        Transition(
            "reopen",
            "恢复办理",
            "Reopen",
            target="open",
            sources=("closed", "void"),
            stored_as="reopened",
            reopens=True,
            inputs=(REASON,),
            on_apply=_set_progress,
            description=("请写明需要继续办理的理由。", "Say why this needs further work."),
        ),
    ),
    deadlines=(
        ALERT_DEADLINE,
        *(deadline for deadline in HELP_REQUESTS.deadlines if deadline.name in _SAFETY),
        Deadline(
            "acknowledgement",
            "各级知悉（内部期限）",
            "Acknowledgement by each level (target)",
            within=_ONE_DAY,
            applies=lambda record: bool(waiting_desk_ids(record)),
            met_by=(),
        ),
        Deadline(
            "position",
            "表明态度（内部期限）",
            "Position (target)",
            within=_ONE_DAY,
            met_by=("state_position",),
        ),
        Deadline(
            "action", "采取行动（内部期限）", "Action (target)", within=_ONE_DAY, met_by=("act",)
        ),
    ),
    retention=Retention(
        involves_child=HELP_REQUESTS.retention.involves_child, age_unknown=is_age_unknown
    ),
    detail_rows=alert_rows,
    on_create=_on_create,
    on_edit=_on_edit,
    on_save=_on_save,
    on_access_request=notify_of_access,
)


class Progress(TypedDict):
    number: str
    at: datetime
    alerts: list[AlertStatus]


def reported_by(
    user: Identity, context: Context, cursor: str | None = None, limit: int = PAGE_SIZE
) -> CursorPage[Progress]:
    """List the user's reports, newest first, except those from which the user is excluded."""
    page = reported_cases(INCIDENTS, user, context, cursor, limit)
    items = [
        Progress(number=case["number"], at=case["at"], alerts=alert_statuses(case, context))
        for case in page["items"]
    ]
    return {"items": items, "next_cursor": page["next_cursor"]}
