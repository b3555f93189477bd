"""Remove one person's details from text, documents and events.

For the contact +8613800138000, "call 138 0013 8000" becomes "call ***". Events about the person
also lose fields. A *state* event, which carries the whole profile, keeps only ``_RETAINED_STATE``.
``_OVERWRITTEN`` and ``_DROPPED`` list the personal fields of other event types.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any, Self

import phonenumbers

from shared.contracts import (
    activities,
    activities_lists,
    activities_sign_ups,
    volunteers,
    volunteers_privacy,
)
from shared.contracts.volunteer_fields import ERASED_NAME, ON_ROSTER, PAST_FIELDS
from shared.people.known_people import erased_name_pattern

REDACTED = "***"
_EXCERPT = "summary_excerpt"
# These fields hold somebody's own contact details, which only their own erasure may change.
_CONTACT_FIELDS = frozenset({"phone", "email", "email_before", "phone_before", "to"})
_STATE_TYPES = (volunteers.VolunteerRegistered.type, volunteers.VolunteerChanged.type)
# A past state keeps only these fields, so a field added later is erased by default.
_RETAINED_STATE = frozenset(
    {
        *("volunteer_id", "number", "sex", "birth_date", "language", "status", "identified"),
        *("organisation_id", "organisation_path", "team_ids", "revision", "change", "listed"),
        *("merged_into", "merged_ids", "merge_chain", "merge_targets", "number_from"),
        *("stated_age", "undone", "team_periods"),
        *PAST_FIELDS,
    }
)
_ERASED_STATE: dict[str, object] = {
    "name": ERASED_NAME,
    "pinyin": [],
    "phone": None,
    "email": None,
    "wants_email": False,
    "qualifications": [],
    "background": {},
    "closed": "erased",
    **{field.name: field.blank for field in ON_ROSTER},
}
_OVERWRITTEN: dict[str, dict[str, object]] = {
    activities.ChildAdded.type: {"name": ERASED_NAME},
    activities.PersonEntered.type: {"name": ERASED_NAME, "phone": None},
    activities.NameEntered.type: {"name": ERASED_NAME, "phone": None},
    activities_lists.DetailsListed.type: {"phone": None, "phone_before": None},
    volunteers.SignInChanged.type: {"email_before": None, "phone_before": None},
    volunteers.WechatLinkChanged.type: {"account_id": None, "open_id": None},
    volunteers.PasswordCodeRequested.type: {"code": REDACTED},
}
_DROPPED = {
    activities.AttendanceRecorded.type: ("device", "distance"),
    activities_sign_ups.SignUpWithdrawn.type: ("reason",),
    volunteers_privacy.ErasureRequested.type: ("names",),
}


class Redactor:
    """A remover of one person's details. ``contacts`` are E.164 numbers and email addresses.

    With ``own_records_only`` they are removed only from data that refers to the person by id.
    Of ``names``, it removes only the excerpts of activities' summaries in events. They are also
    for ``shared.privacy.reports`` and for a service's ``erase_names``.
    """

    def __init__(
        self,
        record_ids: Sequence[str],
        contacts: Sequence[str],
        own_records_only: bool = False,
        names: Sequence[str] = (),
    ) -> None:
        self.names = list(names)
        self._name = re.compile("|".join(map(erased_name_pattern, names)) or "(?!)", re.IGNORECASE)
        self.own_records_only = own_records_only
        self.record_ids = list(record_ids)
        self.contacts = list(contacts)
        self._patterns: list[re.Pattern[str]] = []
        self._prefilters: list[re.Pattern[str]] = []
        for contact in contacts:
            if "@" in contact:
                self._add(r"(?<![a-z0-9._+-])", re.escape(contact), r"(?!\.?[a-z0-9-])")
                continue
            with suppress(phonenumbers.NumberParseException):  # redacted in a replayed request
                phone = phonenumbers.parse(contact)
                digits = (
                    f"[{digit}{chr(ord('０') + int(digit))}]"
                    for digit in str(phone.national_number)
                )
                prefix = rf"(?<!\d)(?:(?:\+|00)?{phone.country_code}[\s-]?|0)?"
                self._add(prefix, r"[\s.()（）－-]{0,3}".join(digits), r"(?!\d)")

    @classmethod
    def for_request(cls, request: Mapping[str, Any]) -> Self:
        """Build the redactor for an erasure request. A replayed one may have no names."""
        return cls(
            request["record_ids"],
            request["contacts"],
            request["own_records_only"],
            request.get("names", ()),
        )

    def _add(self, before: str, contact: str, after: str) -> None:
        """Add a contact's pattern: with boundaries for replacing, and without them for scanning."""
        self._patterns.append(re.compile(before + contact + after, re.IGNORECASE))
        self._prefilters.append(re.compile(contact, re.IGNORECASE))

    def has_contact(self, serialised: str) -> bool:
        """Return whether serialised data may contain contact details to remove."""
        return self._may_edit(serialised) and any(
            pattern.search(serialised) for pattern in self._prefilters
        )

    def is_mentioned(self, serialised: str) -> bool:
        """Return whether serialised data may contain anything that an erasure removes."""
        has_excerpt = _EXCERPT in serialised and self._name.search(serialised) is not None
        return has_excerpt or self._has_id(serialised) or self.has_contact(serialised)

    def _has_id(self, serialised: str) -> bool:
        return any(key in serialised for key in self.record_ids)

    def _may_edit(self, data: object) -> bool:
        return not self.own_records_only or self._has_id(str(data))

    def redact_text(self, text: str) -> str:
        """Replace the contact details, however they are spaced. Ids and hashes are left alone."""
        if re.fullmatch(r"(?:[a-z_]*[/:]?[0-9a-f]{24,}+[/:]?)++", text):
            return text
        for pattern in self._patterns:
            text = pattern.sub(REDACTED, text)
        return text

    def redact(self, value: Any) -> Any:
        """Return a copy of a document with the contact details removed from its free text."""
        if isinstance(value, dict):
            return {
                key: item if key in _CONTACT_FIELDS else self.redact(item)
                for key, item in value.items()
            }
        if isinstance(value, list):
            return [self.redact(item) for item in value]
        return self.redact_text(value) if isinstance(value, str) else value

    def redact_event(self, event: Any) -> Any:
        """Return a copy of an event, still valid and with its id, without the person's details."""
        if isinstance(event, list):  # the broker can dead-letter a whole batch
            return [self.redact_event(item) for item in event]
        event = self._without_excerpt(event)
        if not self._may_edit(event):
            return event
        if not isinstance(event, dict) or not isinstance(event.get("data"), dict):
            return self.redact(event)  # a dead letter can have any shape
        data = event["data"]
        event_type = str(event.get("type"))
        if data.get("volunteer_id") in self.record_ids:
            if event_type in _STATE_TYPES:
                data = {key: data[key] for key in data if key in _RETAINED_STATE} | _ERASED_STATE
            data = without_keys(data, _DROPPED.get(event_type, ()))
            data |= _OVERWRITTEN.get(event_type, {})
        return {**event, "data": self.redact(data)}

    def _without_excerpt(self, event: Any) -> Any:
        """Drop an excerpt that has her name. It is optional, and the activity has the summary."""
        data = event.get("data") if isinstance(event, dict) else None
        if isinstance(data, dict) and self._name.search(str(data.get(_EXCERPT, ""))):
            return {**event, "data": without_keys(data, [_EXCERPT])}
        return event


def without_keys(value: Any, keys: Collection[str]) -> Any:
    """Return a copy of a document without these keys, at any depth."""
    if isinstance(value, dict):
        return {key: without_keys(item, keys) for key, item in value.items() if key not in keys}
    if isinstance(value, list):
        return [without_keys(item, keys) for item in value]
    return value
