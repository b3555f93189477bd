"""The deadlines of a help request.

The periods for petitions are those of 信访工作条例, articles 23 and 34 to 36. Once a petition is
accepted, the statutory deadline "decision" replaces the internal one, "target".
"""

from services.registers.casework.rights_desk.cases.help_requests.petitions import (
    is_accepted_petition,
)
from services.registers.casework.rights_desk.domain.help_requests import (
    needs_police_report,
    needs_safety_plan,
)
from shared.cases import Deadline, calendar_days, minutes, working_days

# A period of 0 minutes is due at once, and one of 0 days on the same day.
DEADLINES = (
    Deadline(
        "police_report",
        "报案",
        "Police report",
        within=minutes(0),
        applies=needs_police_report,
        met_by=("police_report",),
    ),
    Deadline(
        "safety_plan",
        "安全告知",
        "Safety plan",
        within=calendar_days(0),
        applies=needs_safety_plan,
        met_by=("safety_plan",),
    ),
    Deadline(
        "acknowledgement",
        "书面告知受理情况",
        "Written acknowledgement",
        within=calendar_days(15),
        counted_from="received_on",
        applies=lambda record: (
            record["status"] in ("open", "triage")
            and bool(record.get("name") and record.get("address"))
        ),
        met_by=("accept", "answer_now"),
    ),
    Deadline(
        "target",
        "答复（内部期限）",
        "Answer (target)",
        within=calendar_days(60),
        counted_from="received_on",
        applies=lambda record: not (is_accepted_petition(record) or record.get("answered_on")),
        met_by=("answer", "answer_now"),
    ),
    Deadline(
        "decision",
        "书面答复（法定期限）",
        "Written decision (statutory)",
        within=calendar_days(60),
        counted_from="accepted_on",
        applies=lambda record: is_accepted_petition(record) and not record.get("answered_on"),
        met_by=("answer",),
        max_extension_days=30,
    ),
    Deadline(
        "review",
        "复查（复核）",
        "Review",
        within=calendar_days(30),
        counted_from="review_requested_on",
        started_by=("request_review",),
        met_by=("decide_review",),
    ),
    Deadline(
        "follow_up",
        "回访",
        "Follow-up",
        within=working_days(10),
        counted_from="decided_on",
        applies=lambda record: record["status"] == "answered",
        started_by=("answer", "decide_review"),
        met_by=("follow_up",),
    ),
)
