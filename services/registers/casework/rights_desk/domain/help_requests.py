"""The categories of help requests, and the rules for closing one.

A request has ``police_report`` and ``safety_plan`` once staff have recorded those steps.
``police_required`` is set by ``must_report_by_law`` or by staff, and outlasts later edits.
``involves_child`` and ``involves_adult`` can be read without decrypting the age.

A further message from an online sender starts the deadline "addition", whose ``met_at`` is set when
staff mark the message as read.
"""

from datetime import datetime

from services.registers.casework.rights_desk.domain.desks import CaseRecord
from services.registers.casework.rights_desk.domain.errors import (
    PoliceReportNeeded,
    SafetyPlanNeeded,
)

CHANNELS = {
    "phone": ("来电", "Phone call"),
    "visit": ("来访", "In person"),
    "letter": ("来信", "Letter"),
    "web": ("网络", "Online"),
    "referral": ("转来", "Passed on"),
}
CATEGORIES = {
    "family": ("婚姻家庭", "Marriage and family"),
    "domestic_violence": ("家庭暴力", "Domestic violence"),
    "divorce": ("离婚", "Divorce"),
    "personal": ("人身权益", "Personal rights"),
    "property": ("财产权益", "Property"),
    "labour": ("劳动和社会保障", "Work and social security"),
    "political": ("政治权利", "Political rights"),
    "education": ("文化教育", "Culture and education"),
    "suggestion": ("意见建议", "Suggestion"),
    "other": ("其他", "Other"),
}
DANGERS = {
    "violence": ("正在或可能遭受暴力", "Violence or threats"),
    "minor": ("未成年人疑似受到侵害", "Suspected harm to a child"),
    "incapacity": (
        "无（限制）民事行为能力人疑似受到侵害",
        "Suspected harm to an adult lacking capacity",
    ),
    "trafficking": ("疑似拐卖", "Suspected trafficking"),
    "missing": ("失踪失联", "Missing person"),
    "suicide": ("有轻生风险", "Risk of suicide"),
}
OUTCOMES = {
    "advice": ("解答", "Advice"),
    "legal_aid": ("法律援助", "Legal aid"),
    "counselling": ("心理疏导", "Counselling"),
    "relief": ("救助", "Material help or shelter"),
    "referral": ("转办", "Referral"),
    "mediation": ("调解", "Mediation"),
}
_ADULT_AGE = 18


def has_unread_addition(record: CaseRecord) -> bool:
    """Return whether the sender has added a message that no staff member has dealt with."""
    state = record.get("deadlines", {}).get("addition")
    return bool(state) and not state["met_at"]


def has_latest_reply(record: CaseRecord) -> bool:
    """Return whether staff have replied online since the sender last wrote."""
    reply = record.get("reply")
    addition = record.get("add")
    return reply is not None and (addition is None or addition["at"] < reply["at"])


def last_arrival(record: CaseRecord) -> datetime:
    """Return when the request, or the first of its latest additions, came in."""
    state = record.get("deadlines", {}).get("addition")
    arrival: datetime = state["started_at"] if state else record["at"]
    return arrival


def is_dangerous(request: CaseRecord) -> bool:
    return bool(request.get("dangers")) or request.get("category") == "domestic_violence"


def is_from_child(request: CaseRecord) -> bool:
    """Check the age, which only a decrypted request has."""
    return request.get("age") is not None and request["age"] < _ADULT_AGE


def is_from_adult(request: CaseRecord) -> bool:
    """Check the age, which only a decrypted request has."""
    return request.get("age") is not None and not is_from_child(request)


def is_age_unknown(case: CaseRecord) -> bool:
    """Return whether nobody has stated an age group, by a field or by an adult's safety plan."""
    return not any(map(case.get, ("involves_child", "involves_adult", "safety_plan")))


def must_report_by_law(request: CaseRecord) -> bool:
    """Return whether a child or an adult lacking capacity may be harmed."""
    is_flagged = not {"minor", "incapacity"}.isdisjoint(request.get("dangers") or ())
    return is_flagged or (is_from_child(request) and is_dangerous(request))


def needs_police_report(request: CaseRecord) -> bool:
    return bool(request.get("police_required")) and not request.get("police_report")


def needs_safety_plan(request: CaseRecord) -> bool:
    """Return whether a competent adult in danger has yet to hear the options and decide."""
    # If the police must be told anyway, there is no decision for the person to take.
    is_settled = request.get("police_required") or request.get("safety_plan")
    return is_dangerous(request) and not is_settled


def check_can_close(request: CaseRecord) -> None:
    if needs_police_report(request):
        raise PoliceReportNeeded
    if needs_safety_plan(request):
        raise SafetyPlanNeeded
