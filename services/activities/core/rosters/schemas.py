"""The input that both the pages and the API accept."""

from typing import Any

from marshmallow import fields, validate

from services.activities.core.sign_ups.domain.roster_rows import STATUS_LABELS
from services.activities.core.sign_ups.store.roster_query import PRESENCE
from services.activities.core.sign_ups.store.rosters import SORTS
from shared.refusal import Invalid
from shared.web.schemas import CursorArgs, Id, Input, Instant, Text

_SORT_OPTIONS = [sign + key for key in SORTS for sign in ("", "-")]


class UnknownStatus(Invalid):
    zh = "状态只能是：{words}，多个用逗号分开。"
    en = "Status must be one of {words}. Separate multiple values with commas."


class NotATail(Invalid):
    zh = "请输入电话号码的最后2到11位数字。"
    en = "Enter the last 2 to 11 digits of the phone number."


class Statuses(Text):
    """A comma-separated list of statuses, loaded as a tuple."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        parts = super()._deserialize(value, attr, data, **kwargs).split(",")
        statuses = tuple(dict.fromkeys(part.strip() for part in parts))
        if not set(statuses) <= set(STATUS_LABELS):
            raise UnknownStatus(field="status", words=", ".join(STATUS_LABELS))
        return statuses


class PhoneTail(Text):
    """The last digits of a phone number, used as a search term."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        tail = super()._deserialize(value, attr, data, **kwargs)
        if not (2 <= len(tail) <= 11 and tail.isascii() and tail.isdigit()):
            raise NotATail(field="phone_tail")
        return tail


class CriteriaArgs(Input):
    """Roster filters. ``from`` ≤ shift start < ``to``; ``organisation_id`` includes its subtree."""

    activity_id = Id()
    shift_id = Id()
    team_id = Id()
    volunteer_id = Id(
        metadata={"description": "One person's sign-ups; for her coordinators, with every host."}
    )
    organisation_id = Id()
    since = Instant(data_key="from")
    until = Instant(data_key="to")
    statuses = Statuses(data_key="status", max=200)
    presence = fields.String(
        validate=validate.OneOf(list(PRESENCE)),
        metadata={
            "description": "in: checked in now; came: attended; absent: never checked in; "
            "not_checked_in: had a place and did not check in; "
            "unconfirmed: had a place, and the attendance awaits confirmation or approval."
        },
    )
    text = Text(
        data_key="q",
        max=40,
        metadata={"description": "Part of a name: characters, pinyin, initials; or a number."},
    )
    phone_tail = PhoneTail(max=20)
    sort = fields.String(load_default="name", validate=validate.OneOf(_SORT_OPTIONS))


class RosterArgs(CriteriaArgs, CursorArgs):
    pass


class ExportArgs(CriteriaArgs):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))


class ViewInput(Input):
    """A saved view. ``words`` holds the roster page's query parameters."""

    name = Text(required=True, max=40)
    words = fields.Dict(
        keys=fields.String(), values=fields.String(validate=validate.Length(max=200)), required=True
    )


class LooksArgs(CursorArgs):
    """Filters for the access log. A "look" is one viewing or export of a roster."""

    by = Id(load_default=None)
    only_unmasked = fields.Boolean(
        load_default=False, metadata={"description": "Only looks that showed whole phone numbers."}
    )
    since = Instant(data_key="from", load_default=None)
