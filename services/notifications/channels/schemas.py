"""The input that both the pages and the API accept."""

from functools import partial
from re import fullmatch

from marshmallow import ValidationError, fields, validate, validates_schema

from services.notifications.channels.domain.configuration import parse_bot_key
from services.notifications.channels.domain.wechat import FIELD_TYPES, TOPICS
from services.notifications.channels.domain.wechat_pushes import PUSH_MODES
from shared.json_types import JsonDict
from shared.pages import t
from shared.web.schemas import Input, Text, YesNo

WECHAT_SECRETS = ("secret", "push_token", "push_key")


def _check(pattern: str, example: str, value: str) -> None:
    if value and not fullmatch(pattern, value):
        raise ValidationError(t(f"格式不正确，应类似 {example}。", f"Enter it like {example}."))


def _check_length(shortest: int, longest: int, value: str) -> None:
    if value and not fullmatch(f"[A-Za-z0-9]{{{shortest},{longest}}}", value):
        count = str(longest) if shortest == longest else f"{shortest}–{longest}"
        raise ValidationError(t(f"应为{count}位字母或数字。", f"Enter {count} letters or digits."))


def _optional(pattern: str, example: str) -> fields.Field[str]:
    return Text(load_default="", min=0, max=100, validate=partial(_check, pattern, example))


def app_id_field(data_key: str | None = None) -> fields.Field[str]:
    check = partial(_check, "wx[0-9a-f]{16}", "wx0123456789abcdef")
    return Text(required=True, validate=check, data_key=data_key)


def _template_fields() -> dict[str, fields.Field[str]]:
    """Declare ``reminder_template``, ``reminder_activity`` and so on for each topic."""
    declared = {}
    for topic in TOPICS.values():
        declared[f"{topic.name}_template"] = _optional("[A-Za-z0-9_-]+", "ngqIpbwh8bUfcSsECmog…")
        for part in topic.parts:
            types = FIELD_TYPES[part]
            pattern = f"({'|'.join(types)})[0-9]+"
            example = " / ".join(f"{kind}1" for kind in types)
            declared[f"{topic.name}_{part}"] = _optional(pattern, example)
    return declared


class WeChatInput(Input):
    """The service account. An empty ``secret``, ``push_token`` or ``push_key`` keeps the stored
    one, and so does an absent ``push_mode``.
    """

    class Meta(Input.Meta):
        include = _template_fields()

    app_id = app_id_field()
    secret = _optional("[A-Za-z0-9]+", "0a1b2c3d…")
    file_name = _optional(r"MP_verify_[A-Za-z0-9]+\.txt", "MP_verify_AbC123.txt")
    file_content = _optional("[A-Za-z0-9]+", "AbC123")
    push_mode = fields.String(
        validate=validate.OneOf(PUSH_MODES),
        metadata={"description": "How WeChat pushes delivery results, as set in its console."},
    )
    # WeChat allows three characters, but a short token can be computed from one signed request.
    push_token = Text(load_default="", min=0, max=100, validate=partial(_check_length, 16, 32))
    push_key = Text(load_default="", min=0, max=100, validate=partial(_check_length, 43, 43))

    @validates_schema
    def _check_complete(self, values: JsonDict, **_: object) -> None:
        required = [t("必填，请填写。", "This field is required.")]
        errors = {}
        if bool(values["file_name"]) != bool(values["file_content"]):
            errors["file_content" if values["file_name"] else "file_name"] = required
        for topic in TOPICS.values():
            keys = [key for part in topic.parts if values[key := f"{topic.name}_{part}"]]
            if bool(keys) != bool(values[f"{topic.name}_template"]):
                errors[f"{topic.name}_{'template' if keys else 'activity'}"] = required
            if len({values[key] for key in keys}) < len(keys):
                errors[keys[-1]] = [t("字段名不能重复。", "Use each field name only once.")]
        if errors:
            raise ValidationError(errors)


def _validate_webhook(value: str) -> None:
    if not fullmatch("[A-Za-z0-9-]*", parse_bot_key(value)):
        raise ValidationError(
            t(
                "这不是企业微信群机器人的地址，请在群里重新复制。",
                "This is not a WeCom bot's webhook URL. Copy it from the group again.",
            )
        )


class GroupInput(Input):
    """A WeCom bot. ``key`` may be the full webhook URL; an empty one keeps the stored key."""

    key = fields.String(load_default="", validate=[validate.Length(max=1000), _validate_webhook])
    language = fields.String(required=True, validate=validate.OneOf(("zh", "en")))


class LiveConfirmationInput(Input):
    discard_waiting = YesNo(
        load_default=False,
        metadata={"description": "Discard the waiting notices. Danger alerts are always sent."},
    )
