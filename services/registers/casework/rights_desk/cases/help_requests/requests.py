"""The case type for requests for help: calls to the 12338 hotline, visits, letters, petitions.

A request is handled by one desk. No staff role gives access by itself (see ../policy.py).

``reportable`` means that the present fields require a police report by law. It sets
``police_required``, which a member can also set, and which only a transition clears. ``flood``
flags an online request that was one of too many from the same network.
"""

from dataclasses import replace
from datetime import datetime
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases.alert_lists import reported_cases
from services.registers.casework.rights_desk.cases.alert_rows import alert_rows
from services.registers.casework.rights_desk.cases.alerts import Alerts, end_alerts, stop_escalation
from services.registers.casework.rights_desk.cases.announcements import announce_work
from services.registers.casework.rights_desk.cases.escalation import (
    ALERT_DEADLINE,
    ESCALATION,
    acknowledgement,
)
from services.registers.casework.rights_desk.cases.help_requests.deadlines import DEADLINES
from services.registers.casework.rights_desk.cases.help_requests.fields import FIELDS, LAYOUT
from services.registers.casework.rights_desk.cases.help_requests.inputs import (
    EARLIEST_DAY,
    checked_day,
)
from services.registers.casework.rights_desk.cases.help_requests.online import (
    ADD,
    ADDITION_DEADLINE,
    INBOX_TRANSITIONS,
    REVOKE_RECEIPT,
    HelpRequestPolicy,
)
from services.registers.casework.rights_desk.cases.help_requests.workflow import STATES, TRANSITIONS
from services.registers.casework.rights_desk.cases.routing import (
    notify_of_access,
    route_case,
    route_new_case,
)
from services.registers.casework.rights_desk.domain.alerts import is_urgent
from services.registers.casework.rights_desk.domain.errors import (
    AdditionUnread,
    CategoryNeeded,
    OnlyDeskMembers,
    RequestEmpty,
)
from services.registers.casework.rights_desk.domain.help_requests import (
    has_unread_addition,
    is_age_unknown,
    is_dangerous,
    is_from_adult,
    is_from_child,
    must_report_by_law,
)
from services.registers.casework.rights_desk.views import Notification, notification_of
from services.registers.context import Context
from services.registers.core.case_forms.store import collections
from shared.cases import (
    Access,
    CaseChange,
    CaseRepository,
    CaseType,
    CaseView,
    Fact,
    Record,
    Retention,
)
from shared.cases.principals import actor_id
from shared.cases.repository import PAGE_SIZE
from shared.security.auth import Identity
from shared.storage.paging import CursorPage

URL = "/desk/requests"
# Only danger causes an alert, and at first only to the handling desk, which heads the chain.
ALERTS = Alerts(URL, recipients=lambda chain: chain[:1], is_for_all_cases=False)


def _on_create(change: CaseChange) -> None:
    record = change.record
    desk = route_new_case(change)
    record["received_on"] = checked_day(change, "received_on", EARLIEST_DAY)
    if record.get("flood"):
        record["status"] = "triage"
    # A desk member may record just a category. Anyone else must describe the request for the desk.
    if not record.get("story"):
        if record["by"] not in desk.eligible_ids(record):
            raise RequestEmpty(field="story")
        if not record.get("category"):
            raise CategoryNeeded(field="category")
    assess_danger(change)


def _on_edit(change: CaseChange) -> None:
    record = change.record
    if change.values.get("received_on"):
        checked_day(change, "received_on", EARLIEST_DAY, record.get("accepted_on"))
    else:
        record["received_on"] = change.before["received_on"]
    if change.before.get("category") and not record.get("category"):
        raise CategoryNeeded(field="category")
    route_case(change)
    assess_danger(change)


def _on_save(change: CaseChange) -> None:
    record = change.record
    record["safe_contact"] = record.get("safe_contact") or "none"
    if HELP_REQUESTS.is_final(record["status"]):
        # Closing withdraws a pending hand-over to another desk.
        record["offered_to"] = None
        if record["status"] != change.before.get("status") and has_unread_addition(record):
            raise AdditionUnread
    is_finished = HELP_REQUESTS.is_final(record["status"])
    announce_work(change, URL, is_finished=is_finished, alerted_ids=_update_alerts(change))
    change.set_facts(_statistics_facts(record))


def _on_addition(change: CaseChange) -> None:
    """Add the dangers that the sender reports in a further online message."""
    record = change.record
    known = change.record.get("dangers") or []
    if new := [name for name in change.values.get("dangers") or () if name not in known]:
        record["dangers"] = [*known, *new]
        record["safety_plan"] = None  # it was made without knowing of them
        record["deadlines"].pop("safety_plan", None)
    assess_danger(change)


def _update_alerts(change: CaseChange) -> set[str]:
    """Alert on danger. The access that an alert gives ends with the danger or with a transfer."""
    record = change.record
    needs_alert = is_urgent(record) and not HELP_REQUESTS.is_final(record["status"])
    if not needs_alert or record["organisation_id"] != change.before.get("organisation_id"):
        record["alerts"] = []
        stop_escalation(change)
    if needs_alert:
        return ALERTS.update(change)
    end_alerts(change)
    return set()


def _statistics_facts(record: Record) -> list[Fact]:
    """Return what a request adds to the statistics.

    Everything counts on the day the request arrived, so the share handled cannot exceed 100%.
    """
    day = record["received_on"]
    if record["status"] in ("spam", "void"):
        return [Fact("spam", day)] if record["status"] == "spam" else []
    # The deadlines for the answer: "target" is the internal one, and "decision" a petition's
    # statutory one.
    answers = filter(None, map(record["deadlines"].get, ("target", "decision")))
    results = {
        "handled": record.get("answered_on"),
        "legal_aid": record.get("had_legal_aid"),
        "mediated": record.get("had_mediation"),
        "late": any(state["met_at"] and state["met_at"] > state["due"] for state in answers),
        "satisfied": (record.get("follow_up") or {}).get("satisfaction") == "satisfied",
    }
    # "visits" stands for every other channel, including letters and online requests.
    indicator = "calls" if record["channel"] == "phone" else "visits"
    received = Fact(indicator, day, category=record.get("category") or "other")
    return [received, *(Fact(name, day) for name, applies in results.items() if applies)]


def assess_danger(change: CaseChange) -> None:
    """Flag danger, a child's involvement and the duty to report to the police.

    ``was_dangerous``, ``involves_child`` and ``police_required`` stay set after later edits.
    """
    record = change.record
    record["was_dangerous"] = record.get("was_dangerous") or is_dangerous(record)
    record["reportable"] = must_report_by_law(record)
    record["involves_adult"] = is_from_adult(record)
    if is_from_child(record) or "minor" in (record.get("dangers") or ()):
        record["involves_child"] = True
    if record["reportable"]:
        record["police_required"] = True
    elif change.before.get("reportable"):
        # This person is barred from also confirming that no police report is required.
        record["reportable_cleared_by"] = actor_id(change.principal)


HELP_REQUESTS = CaseType(
    "help_request",
    ("求助登记", "Help requests"),
    collections.HELP_REQUESTS,
    noun=("求助", "help request"),
    description=(
        "登记来电、来访和网上求助，由权益岗跟进到办结。",
        "Record calls, visits and online requests, which the rights desk follows up.",
    ),
    confidential=True,
    number_prefix="求",
    policy=HelpRequestPolicy(),
    editable=True,
    fields=FIELDS,
    layout=LAYOUT,
    list_fields=("category", "dangers", "name", "phone", "organisation_id"),
    states=STATES,
    transitions=(
        acknowledgement(STATES),
        *INBOX_TRANSITIONS,
        *TRANSITIONS,
        *ESCALATION,
        replace(ADD, on_apply=_on_addition),
        REVOKE_RECEIPT,
    ),
    deadlines=(ALERT_DEADLINE, ADDITION_DEADLINE, *DEADLINES),
    detail_rows=alert_rows,
    # A request that was answered on the spot and never reopened is destroyed in time without
    # approval. One that is or may be about a child is kept by the rules for children.
    retention=Retention(
        expires=lambda record: bool(record.get("answer_now")) and not record.get("reopened"),
        involves_child=lambda record: bool(record.get("involves_child")),
        age_unknown=lambda record: bool(record.get("was_dangerous")) and is_age_unknown(record),
    ),
    on_create=_on_create,
    on_edit=_on_edit,
    on_save=_on_save,
    on_access_request=notify_of_access,
)


class Referral(TypedDict):
    number: str
    at: datetime
    notification: Notification


def passed_on_by(
    user: Identity, context: Context, cursor: str | None = None, limit: int = PAGE_SIZE
) -> CursorPage[Referral]:
    """List the requests that the user entered. It omits the desk, which shows where someone is."""
    page = reported_cases(HELP_REQUESTS, user, context, cursor, limit)
    items = [
        Referral(
            number=case["number"],
            at=case["at"],
            notification=notification_of(case, case["at"], context),
        )
        for case in page["items"]
    ]
    return {"items": items, "next_cursor": page["next_cursor"]}


def count_in_triage(by: Identity, context: Context) -> int:
    return CaseRepository(HELP_REQUESTS, context).count({"status": "triage"}, by=by)


def create_answered(values: Record, by: Identity, context: Context) -> CaseView:
    """Record a request that was answered on the spot, and close it. Raises OnlyDeskMembers."""

    def create_and_close(session: ClientSession) -> CaseView:
        # Only the second save runs ``on_save``, so no colleague is called to a closed case.
        unannounced = replace(HELP_REQUESTS, on_save=None)
        case = CaseRepository(unannounced, context, session).create(values, by=by)
        cases = CaseRepository(HELP_REQUESTS, context, session)
        if case.access < Access.CONTENT:
            raise OnlyDeskMembers
        return cases.apply(case["_id"], "answer_now", by=by)

    return context.store.transaction(create_and_close)
