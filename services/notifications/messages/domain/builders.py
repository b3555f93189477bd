"""Build the message for an event: to a volunteer, to the WeCom group, or with a reset code.

Both languages are rendered when the event is consumed. The message depends only on the event, so
event order and duplicates do not matter, and switching language applies to the whole inbox.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.messages.domain.catalogue import TEMPLATES
from services.notifications.messages.domain.courses import course_placeholders
from services.notifications.messages.domain.credits import credit_placeholders, credit_variant
from services.notifications.messages.domain.duties import (
    duty_placeholders,
    list_superseded,
    other_dates_sentence,
)
from services.notifications.messages.domain.formatting import (
    CREDENTIAL_LABELS,
    LANGUAGES,
    STAFF_ROLE_LABELS,
    field_names,
    format_date,
    format_date_range,
    format_duration,
    format_time_range,
    overdue_clause,
    verdict_label,
)
from services.notifications.messages.domain.sign_up_sentences import sign_up_placeholders
from services.notifications.messages.domain.variants import template_variant
from shared.contracts.event import Event
from shared.language.numerals import star_name
from shared.language.stored_texts import localise, localise_address
from shared.people.shared_text import Censor

# Titles of group messages. Pairs here are (Chinese, English), in the order of LANGUAGES.
_GROUP_TITLES = {
    "activity_published": ("新活动：{title}", "New: {title}"),
    "activity_changed": ("活动有变更（{changes}）：{title}", "Changed ({changes}): {title}"),
    "activity_cancelled": ("活动取消：{title}", "Cancelled: {title}"),
}
_REINSTATED_TITLES = ("照常举行：{title}", "No longer cancelled: {title}")
_ANNOUNCED_CHANGES = {"status", "shifts", "address"}
_MAX_SHIFTS = 5
_MORE_SHIFTS = ("……共{count}场", "… {count} shifts in total")

# The (title, body) of a password reset code.
_CODE_TEMPLATES = {
    "zh": (
        "验证码：{code}",
        "您的验证码是 {code}，10分钟内有效。非本人操作请勿理会，也不要告诉任何人。",
    ),
    "en": (
        "Your code: {code}",
        "Your code is {code}. It expires in 10 minutes. Do not share it.",
    ),
}

# Event fields that become placeholders of the same name, without formatting.
_VERBATIM_FIELDS = (
    "title",
    "place",
    "code",
    "unit",
    "message",
    "sender",
    "source",
    "number",
    "number_before",
    "days",
    "line_count",
    "counts",
    "vacant",
    "team_name",
    "added_by_name",
    "child_number",
)
_DATE_FIELDS = ("first_day", "last_day", "date", "due", "issued_on")


@dataclass(frozen=True)
class Text:
    """A message's single-line title and body in one language."""

    title: str
    body: str


@dataclass(frozen=True)
class Message:
    """A notification. ``kind`` and ``at`` come from the event; ``texts`` is keyed by language."""

    event_id: str
    volunteer_id: str
    kind: str
    at: datetime
    about: dict[str, str]
    texts: dict[str, Text]
    to: str | None = None
    """A previous email address or phone number; notified regardless of preferences."""
    merged_from: str | None = None
    """The merged duplicate profile that it concerns. It moves there if the merge is undone."""
    is_about_child: bool = False
    """A message about the recipient's child opens only after a sign-in with the password."""
    supersedes: tuple[str, ...] = ()
    """In a summary for a duty or series, the ids of the sign-ups that were removed or changed."""
    office_id: str | None = None
    """The organisation whose texts it quotes, if the event says so."""

    def to_dict(self) -> dict[str, Any]:
        """Return the fields to store, without the slow deep copy of ``dataclasses.asdict``."""
        texts = {language: dict(vars(text)) for language, text in self.texts.items()}
        fields = {**vars(self), "texts": texts}
        if not self.supersedes:
            del fields["supersedes"]
        if not self.office_id:
            del fields["office_id"]
        return fields


@dataclass(frozen=True, kw_only=True)
class CodeMessage(Message):
    """A message with a password reset code that expires at ``until``. It bypasses the inbox."""

    code: str
    until: datetime


def build_message(event: Event, zone: tzinfo) -> Message:
    """Build the message for the event's volunteer, showing times in ``zone``.

    The event must conform to its contract, and its type must have a template.
    """
    kind = event["type"].split(".", 1)[-1]
    data = event["data"]
    wording = kind
    if kind == "hours_credited" and "replaces" in data:  # to the volunteer, it is a correction
        wording = "hours_corrected"
        data = {**data, **data["replaces"]}
    at = datetime.fromisoformat(event["time"])
    texts = {}
    # A variant is another wording, keyed like "sign_up_accepted.organiser". One that has no
    # template falls back to the plain kind.
    variant = credit_variant(kind, data) or template_variant(kind, data)
    templates = TEMPLATES.get(f"{wording}.{variant}", TEMPLATES[wording])
    for language in LANGUAGES:
        template = templates[language]
        values = _placeholders(data, language, zone)
        if "sign_up_id" in data:
            values |= sign_up_placeholders(data, at, language, zone)
        # A duty's placeholders replace any of the same name above.
        if "duty_id" in data:
            values |= duty_placeholders(data, language, zone)
        if "qualification" in data:
            values |= course_placeholders(data, language)
        title = " ".join(template.title.format_map(values).split())
        body = template.body.format_map(values).strip() + other_dates_sentence(data, language, zone)
        texts[language] = Text(title, body)
    about: dict[str, str] = {
        name: data[name]
        for name in ("activity_id", "shift_id", "sign_up_id", "case_url")
        if name in data
    }
    return Message(
        event_id=event["id"],
        volunteer_id=data["volunteer_id"],
        kind=kind,
        at=at,
        about=about,
        texts=texts,
        to=data.get("email_before"),
        merged_from=data.get("merged_from"),
        is_about_child=data.get("is_about_child", False),
        supersedes=list_superseded(data),
        office_id=data.get("organisation_id"),
    )


def _placeholders(data: Mapping[str, Any], language: str, zone: tzinfo) -> dict[str, object]:
    """Return the placeholder values that the event data provides."""
    values: dict[str, object] = {
        "activity": localise(data.get("activity_title", ""), language) or None,
        "role": data.get("role"),
        "staff_role": STAFF_ROLE_LABELS[language].get(data.get("role", "")),
        "address": localise_address(data["address"], language) if "address" in data else None,
        "position": data.get("position"),
        "star": star_name(data["star"], language) if data.get("star") else None,
        "organisation": data.get("organisation"),
        "what": CREDENTIAL_LABELS[language].get(data.get("what", "")),
        "titles": ("、" if language == "zh" else ", ").join(data.get("titles", ())),
        "because": _reason_sentence(data.get("reason"), language),
        **{name: data[name] for name in _VERBATIM_FIELDS if name in data},
        **{name: format_date(data[name], language) for name in _DATE_FIELDS if name in data},
    }
    start = data.get("start", data.get("check_in_at"))
    if start is not None:
        end = data.get("end", data.get("check_out_at"))
        moments = datetime.fromisoformat(start), datetime.fromisoformat(end)
        values["when"] = format_time_range(*moments, language, zone)
    for name, key in (("hours", "minutes"), ("before", "minutes_before")):
        if key in data:
            values[name] = format_duration(data[key], language)
    if "changes" in data:
        values["changes"] = field_names(data["changes"], language)
    if "finding" in data:
        values["finding"] = _with_full_stop(localise(data["finding"], language), language)
    if "due" in data:
        values["overdue"] = overdue_clause(data["late"], language)
    if "verdict" in data:
        values["verdict"] = verdict_label(data["verdict"], language)
    if "certificate_number" in data:
        values["certificate"] = data["certificate_number"]
        values |= {"period": format_date_range(data["first_day"], data["last_day"], language)}
        values |= {"issuer": data["issuer"]}
    if "explanation" in data:
        values |= credit_placeholders(data, language)
    return values


def _with_full_stop(text: str, language: str) -> str:
    """End user-entered text with exactly one full stop."""
    return text.rstrip("。.！! ") + ("。" if language == "zh" else ".")


def _reason_sentence(reason: str | None, language: str) -> str:
    """Format the reason as a sentence, or return "" if there is none."""
    if not reason:
        return ""
    text = localise(reason, language).rstrip("。.！! ")
    return f"原因：{text}。" if language == "zh" else f" Reason: {text}."


def build_group_message(event: Event, zone: tzinfo, url: str) -> Message | None:
    """Build the group message for an activity event.

    Returns None if the activity has ended, or if a change leaves status, shifts and address alone.
    """
    kind = event["type"].split(".", 1)[-1]
    data = event["data"]
    if "voided" in data or "duty_id" in data:  # a correction to the records, or a routine day
        return None
    at = datetime.fromisoformat(event["time"])
    changes = data.get("changes", [])
    ends = [datetime.fromisoformat(shift["end"]) for shift in data["shifts"]]
    if max(ends, default=at) <= at or (changes and not _ANNOUNCED_CHANGES & set(changes)):
        return None
    # Cancelling has its own event, so a changed status here is a cancellation that was undone.
    titles = _REINSTATED_TITLES if "status" in changes else _GROUP_TITLES[kind]
    # Only the activities service knows who may be named. An event in the history may lack
    # ``shared_texts``, so the numbers are hidden here too.
    shared = data.get("shared_texts", data)
    data = {**data, **{name: Censor().clean(shared[name]) for name in ("title", "address")}}
    texts = {}
    for number, language in enumerate(LANGUAGES):
        placeholders = {"title": data["title"], "changes": field_names(changes, language)}
        title = " ".join(titles[number].format_map(placeholders).split())
        texts[language] = Text(title, _body(data, language, zone, url))
    about = {"activity_id": data["activity_id"]}
    # A group message has no volunteer, hence the empty id.
    return Message(event["id"], "", kind, at, about, texts, to="group")


def _body(data: Mapping[str, Any], language: str, zone: tzinfo, url: str) -> str:
    """Format the shift times, the address and the link to the public page."""
    times = sorted((shift["start"], shift["end"]) for shift in data["shifts"])
    lines = [
        format_time_range(
            datetime.fromisoformat(start), datetime.fromisoformat(end), language, zone
        )
        for start, end in times[:_MAX_SHIFTS]
    ]
    if len(times) > _MAX_SHIFTS:
        lines.append(_MORE_SHIFTS[LANGUAGES.index(language)].format(count=len(times)))
    return "\n".join(
        (*lines, " ".join(data["address"].split()), f"{url}/activities/{data['activity_id']}")
    )


def build_code_message(event: Event) -> CodeMessage:
    """Build the reset code message for the event's volunteer."""
    data = event["data"]
    at = datetime.fromisoformat(event["time"])
    texts = {
        language: Text(*(template.format(code=data["code"]) for template in templates))
        for language, templates in _CODE_TEMPLATES.items()
    }
    until = datetime.fromisoformat(data["until"])
    volunteer_id = data["volunteer_id"]
    return CodeMessage(
        event["id"], volunteer_id, "password_code", at, {}, texts, code=data["code"], until=until
    )
