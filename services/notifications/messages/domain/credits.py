"""Templates and placeholder values of the messages about hours that were added or taken away."""

import re
from collections.abc import Mapping
from typing import Any

from services.notifications.messages.domain.formatting import MessageTemplate
from shared.language.stored_texts import localise

CREDIT_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "hours_credited": {
        "zh": MessageTemplate(
            "服务时长增加{hours}：{activity}",
            "您参加「{activity}」（{when}），服务时长增加{hours}。{explanation}",
        ),
        "en": MessageTemplate(
            "{hours} credited: {activity}",
            "You have been credited with {hours} for “{activity}” ({when}). {explanation}",
        ),
    },
    "hours_credited.nothing": {
        "zh": MessageTemplate(
            "本次服务未计入时长：{activity}",
            "您参加的「{activity}」（{when}）未计入服务时长。{explanation}"
            "如有出入，请联系活动负责人。",
        ),
        "en": MessageTemplate(
            "No hours credited: {activity}",
            "No hours were credited for “{activity}” ({when}). {explanation} "
            "If this is wrong, contact the organiser.",
        ),
    },
    "hours_corrected": {
        "zh": MessageTemplate(
            "服务时长更正为{hours}：{activity}",
            "您参加「{activity}」（{when}）的服务时长由{before}更正为{hours}。{because}{explanation}",
        ),
        "en": MessageTemplate(
            "Hours corrected to {hours}: {activity}",
            "Your hours for “{activity}” ({when}) were corrected from {before} to {hours}."
            "{because} {explanation}",
        ),
    },
    "hours_corrected.unchanged": {
        "zh": MessageTemplate(
            "服务记录已更正，时长不变：{activity}",
            "您参加「{activity}」（{when}）的记录已更正，服务时长仍为{hours}。{because}{explanation}",
        ),
        "en": MessageTemplate(
            "Record corrected, hours unchanged: {activity}",
            "Your record for “{activity}” ({when}) was corrected. It still counts as {hours}."
            "{because} {explanation}",
        ),
    },
    "hours_corrected.nothing": {
        "zh": MessageTemplate(
            "服务时长减少{before}：{activity}",
            "您在「{activity}」（{when}）的{before}服务时长已取消。{because}{explanation}",
        ),
        "en": MessageTemplate(
            "{before} taken off your hours: {activity}",
            "Your {before} for “{activity}” ({when}) came off your record.{because} {explanation}",
        ),
    },
    "earlier_hours_credited": {
        "zh": MessageTemplate(
            "以往的{hours}服务时长已计入",
            "妇联已将您以往的{hours}服务时长计入本系统（来源：{source}）。如有出入，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Earlier hours added: {hours}",
            "Your record now includes {hours} from “{source}”. "
            "Contact a coordinator if this is wrong.",
        ),
    },
    "earlier_hours_credited.star": {
        "zh": MessageTemplate(
            "以往的{hours}服务时长已计入",
            "妇联已将您以往的{hours}服务时长计入本系统（来源：{source}），"
            "您已达到{star}志愿者标准。如有出入，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Earlier hours added: {hours}",
            "Your record now includes {hours} from “{source}”, which makes you a {star} "
            "volunteer. Contact a coordinator if this is wrong.",
        ),
    },
    "earlier_hours_reversed": {
        "zh": MessageTemplate(
            "以往的{hours}服务时长已取消",
            "此前从「{source}」为您导入的{hours}服务时长已取消。{because}如有疑问，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Earlier hours removed: {hours}",
            "The {hours} imported from “{source}” came off your record.{because} "
            "Contact a coordinator if this is wrong.",
        ),
    },
    "earlier_hours_credited.nothing": {
        "zh": MessageTemplate(
            "以往的记录已导入，服务时长不变",
            "妇联已从「{source}」导入您以往的记录，服务时长没有变化。如有出入，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Earlier record added, hours unchanged",
            "Your record from “{source}” was added. It does not change your hours. "
            "Contact a coordinator if this is wrong.",
        ),
    },
    "earlier_hours_reversed.nothing": {
        "zh": MessageTemplate(
            "导入的记录已取消，服务时长不变",
            "此前从「{source}」为您导入的记录已取消，服务时长没有变化。{because}如有疑问，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Earlier record removed, hours unchanged",
            "Your record from “{source}” was removed. That does not change your hours.{because} "
            "Contact a coordinator if this is wrong.",
        ),
    },
}

_KINDS = ("hours_credited", "hours_corrected", "earlier_hours_credited", "earlier_hours_reversed")
_TOTAL = re.compile(r"，计 \d+ 分钟|, \d+ minutes? credited")


def credit_variant(kind: str, data: Mapping[str, Any]) -> str:
    """Return the template variant for an event that moves no time or leaves none, or else ""."""
    if kind not in _KINDS:
        return ""
    if data["minutes"] == data.get("minutes_before"):
        return "unchanged"
    return "" if data["minutes"] else "nothing"


def credit_placeholders(data: Mapping[str, Any], language: str) -> dict[str, str]:
    """Return the ledger's ``explanation``, so that the total and the reason are each said once.

    "09:00–17:00 走访，计 480 分钟" becomes "09:00–17:00 走访。" beside a total of 8小时.
    """
    # An attendance's journals are numbered credit, reversal, credit…, so "…-001" is a reversal.
    is_reversal = not data["minutes"] and data["journal_id"][-1] in "13579"
    if is_reversal and "minutes_before" in data:  # its explanation is only the total and the reason
        return {"explanation": ""}
    explanation = _TOTAL.sub("", data["explanation"][language], count=1).rstrip("。.")
    values = {"explanation": explanation + ("。" if language == "zh" else ".")}
    reason = localise(data.get("reason", ""), language).rstrip("。.")
    if explanation.endswith((f"：{reason}", f": {reason}")):
        values["because"] = ""
    return values
