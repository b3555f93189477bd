"""Notification templates for courses, training records and qualifications.

Keys are event names; a suffix after a dot selects a variant. ``{because}`` is an optional sentence
giving the reason.
"""

from collections.abc import Mapping
from typing import Any

from services.notifications.messages.domain.formatting import MessageTemplate, format_date

COURSE_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "course_passed": {
        "zh": MessageTemplate(
            "培训结业：{activity}",
            "您已修完「{activity}」，{hours}记入您的培训记录。{gained}",
        ),
        "en": MessageTemplate(
            "Course passed: {activity}",
            "You have passed “{activity}”. We have added {hours} to your training record.{gained}",
        ),
    },
    "course_passed.again": {
        "zh": MessageTemplate(
            "培训记录已更正：{activity}",
            "「{activity}」的考勤更正后，您的培训记录为{hours}，结业资格不变。{gained}",
        ),
        "en": MessageTemplate(
            "Training corrected: {activity}",
            "Your training record for “{activity}” was corrected to {hours}. You have "
            "still passed.{gained}",
        ),
    },
    "course_passed.void": {
        "zh": MessageTemplate(
            "培训未结业：{activity}",
            "「{activity}」的考勤更正后，您的到课次数不足，结业记录已撤销。如有疑问请联系负责人。",
        ),
        "en": MessageTemplate(
            "Course not passed: {activity}",
            "Your attendance at “{activity}” was corrected, and you no longer have "
            "enough lessons to pass. If this is wrong, contact the organiser.",
        ),
    },
    "course_passed.revoked": {
        "zh": MessageTemplate(
            "考勤已更正：{activity}",
            "「{activity}」的考勤已更正。这项培训记录此前已被撤销，不会因此恢复。",
        ),
        "en": MessageTemplate(
            "Attendance corrected: {activity}",
            "Your attendance at “{activity}” was corrected. The training remains revoked.",
        ),
    },
    "training_revoked": {
        "zh": MessageTemplate(
            "培训记录已撤销：{title}",
            "您的培训记录「{title}」已被撤销，由此取得的资格（如有）同时失效。{because}",
        ),
        "en": MessageTemplate(
            "Training revoked: {title}",
            "Your training “{title}” was revoked, along with any qualification it gave.{because}",
        ),
    },
    "training_reinstated": {
        "zh": MessageTemplate(
            "培训记录已恢复：{title}", "您此前被撤销的培训记录「{title}」已恢复有效。{because}"
        ),
        "en": MessageTemplate(
            "Training reinstated: {title}",
            "Your training “{title}” is no longer revoked.{because}",
        ),
    },
    "qualification_due": {
        "zh": MessageTemplate(
            "资格即将到期：{qualification}",
            "您的「{qualification}」资格将于{until}到期。{following}",
        ),
        "en": MessageTemplate(
            "Expires soon: {qualification}",
            "Your qualification “{qualification}” expires on {until}.{following}",
        ),
    },
}


def course_placeholders(data: Mapping[str, Any], language: str) -> dict[str, str]:
    """Return the placeholder values for an event that names a qualification.

    ``until`` is the expiry date. ``gained`` is a sentence on the qualification earned and
    ``following`` one on the next course; either may be empty.
    """
    name = data["qualification"]
    until = format_date(data["until"] or "", language)
    course = data.get("next_course")
    begins = format_date(data.get("next_date") or "", language)
    gained = following = ""
    if language == "zh":
        validity = f"，有效期至{until}" if until else ""
        gained = f"您因此具备资格「{name}」{validity}。" if name else ""
        following = f"下一期「{course}」{begins}开课，现在就可以报名。" if course else ""
    else:
        validity = f" until {until}" if until else ""
        gained = f" You now have the qualification “{name}”{validity}." if name else ""
        if course:
            following = f" The next course, “{course}”, begins on {begins}."
    values = {"qualification": name or "", "until": until}
    return {**values, "gained": gained, "following": following}
