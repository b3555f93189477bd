"""The rules, their changes and their form inputs as the pages show them.

A ``rule`` in force is {key, value, source}. ``source`` is None for a default, and otherwise has the
``name`` of the organisation that set it, ``inherited``, ``since`` and ``until``.

A ``change`` applies ``from`` an ISO date. Only a retroactive one, applied after a simulation, has
``to``. Any other has ``confirmed``, which is None until a second person confirms it; that must
happen before its first day. ``taken_back`` is set if it was withdrawn.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Generic, NamedTuple, TypeVar

from services.hours.core.page_components.pages.statuses import BADGES, Badge
from services.hours.core.rules.pages import labels
from services.hours.core.rules.pages.labels import RULES, describe_effect, format_rule_value
from shared.pages import Bilingual, t
from shared.pages.words import on_day

_Row = TypeVar("_Row")
_UNIT_NOTES = {
    labels.MINUTES: Bilingual("（分钟）", " (minutes)"),
    labels.HOURS: Bilingual("（小时）", " (hours)"),
    labels.PERCENT: Bilingual("（%）", " (%)"),
    labels.DAYS: Bilingual("（工作日）", " (working days)"),
    labels.MONTHS: Bilingual("（月）", " (months)"),
    labels.STARS: Bilingual(
        "（小时，从低到高，用逗号隔开）", " (hours, lowest first, separated by commas)"
    ),
    labels.WEIGHTS: Bilingual(
        "（%，每行一类，如“助老 = 150”）", " (one per line, such as elderly = 150)"
    ),
}
# The texts shown in place of 0, for the rules that 0 switches off.
_OFF = {
    "grace_before": Bilingual("不计入", "None"),
    "grace_after": Bilingual("不计入", "None"),
    "minimum_share": Bilingual("不要求", "None"),
    "break_minutes": Bilingual("不扣除", "None"),
    "travel_minutes": Bilingual("不计入", "None"),
    "notice_days": Bilingual("不公示", "None"),
    "cap_minutes": Bilingual("不设上限", "No limit"),
    "redeem_from": Bilingual("不设门槛", "None"),
    "expire_months": Bilingual("长期有效", "Never"),
}
_OPTIONS = {
    labels.YES: {"yes": Bilingual("是", "Yes"), "no": Bilingual("否", "No")},
    labels.ROUNDING: labels.ROUNDING_LABELS,
}


class RuleRow(NamedTuple):
    """A rule in force. ``source`` and ``period`` are empty for a default."""

    key: str
    name: Bilingual
    effect: str
    value: str
    source: str
    period: str


class RuleInput(NamedTuple):
    key: str
    name: Bilingual
    label: str
    present_value: str
    hint: str
    placeholder: str
    options: Sequence[tuple[str, Bilingual]]
    is_multiline: bool
    inputmode: str


@dataclass(frozen=True)
class RuleSections(Generic[_Row]):
    """The rules that a page shows at once, and the folded ones under their headings."""

    shown: list[_Row]
    folded: dict[Bilingual, list[_Row]]

    @property
    def folded_count(self) -> int:
        return sum(map(len, self.folded.values()))


class ChangeStatus(NamedTuple):
    """A rule change's badge, and the sentence that replaces its form once it is settled."""

    badge: Badge
    outcome: Bilingual | None = None


_WITHDRAWN = ChangeStatus(
    BADGES["withdrawn"],
    Bilingual(
        "这项规则变更已撤回，不会生效。", "This change was withdrawn and will not take effect."
    ),
)
_APPLIED = ChangeStatus(
    Badge(Bilingual("试算后应用", "Applied after a simulation"), "success"),
    Bilingual(
        "这项变更已经试算，并应用于所列时段的时长。",
        "This change was simulated and then applied to the hours of the period shown.",
    ),
)
_CONFIRMED = ChangeStatus(
    Badge(Bilingual("已确认", "Confirmed"), "success"),
    Bilingual(
        "新规则已确认，自生效日期起执行。",
        "This change is confirmed and applies from its start date.",
    ),
)
_PENDING = ChangeStatus(Badge(Bilingual("待确认", "Awaiting confirmation"), "warning"))
_EXPIRED = ChangeStatus(Badge(Bilingual("未确认，已失效", "Expired unconfirmed")))


def change_status(change: Mapping[str, Any], today: date) -> ChangeStatus:
    """Return the status. A change without the key ``confirmed`` needs no confirmation."""
    if change.get("taken_back"):
        return _WITHDRAWN
    if change.get("to"):
        return _APPLIED
    if change.get("confirmed", True):
        return _CONFIRMED
    return _PENDING if change["from"] > today.isoformat() else _EXPIRED


def describe_period(change: Mapping[str, Any]) -> str:
    return _format_period(change["from"], change.get("to"))


def describe_values(values: Mapping[str, Any]) -> str:
    """Name each changed rule with its new value."""
    return t("；", "; ").join(
        f"{RULES[key].name}{t('：', ': ')}{format_rule_value(key, value)}"
        for key, value in values.items()
    )


def _split(rows: Mapping[str, _Row], shown_keys: Sequence[str]) -> RuleSections[_Row]:
    groups = {
        heading: [rows[key] for key in keys if key in rows and key not in shown_keys]
        for heading, keys in labels.GROUPS.items()
    }
    return RuleSections(
        [rows[key] for key in shown_keys if key in rows],
        {heading: members for heading, members in groups.items() if members},
    )


def rule_rows(rules: Sequence[Mapping[str, Any]]) -> RuleSections[RuleRow]:
    """Show the common rules and those that an organisation has set, and fold the rest."""
    values = {rule["key"]: rule["value"] for rule in rules}
    rows = {rule["key"]: _rule_row(rule, values) for rule in rules}
    adjusted = [key for key, row in rows.items() if row.source and key not in labels.COMMON]
    return _split(rows, [*labels.COMMON, *adjusted])


def _rule_row(rule: Mapping[str, Any], values: Mapping[str, Any]) -> RuleRow:
    key = rule["key"]
    source = rule["source"]
    origin = ""
    period = ""
    if source:
        parent = source["name"] or "?"
        inherited = t(f"沿用{parent}的规定", f"Inherited from {parent}")
        origin = inherited if source["inherited"] else t("本组织设定", "Set by this organisation")
        period = _format_period(source["since"], source["until"])
    value = _describe_value(key, rule["value"])
    return RuleRow(key, RULES[key].name, describe_effect(key, values), value, origin, period)


def _describe_value(key: str, value: Any) -> str:
    is_off = value == 0 and key in _OFF
    return str(_OFF[key]) if is_off else format_rule_value(key, value)


def rule_inputs(keys: Sequence[str], current_values: Mapping[str, Any]) -> RuleSections[RuleInput]:
    """Show the common rules and fold the rest, unless only a few ``keys`` were asked for."""
    inputs = {key: _rule_input(key, current_values) for key in keys}
    return _split(inputs, keys if len(keys) <= len(labels.COMMON) else labels.COMMON)


def _rule_input(key: str, current_values: Mapping[str, Any]) -> RuleInput:
    rule = RULES[key]
    unit = rule.unit
    hints = [str(rule.input_hint)] if rule.input_hint else []
    placeholder = t("不变", "No change")
    if key in current_values:
        hints.insert(0, t("现行：", "At present: ") + describe_effect(key, current_values))
        if unit in (labels.MINUTES, labels.DAYS):  # the hint may give minutes as hours
            placeholder += t("（{}）", " ({})").format(current_values[key])
        elif unit == labels.WEIGHTS and current_values[key]:
            hints.append(format_rule_value(key, current_values[key]))
    return RuleInput(
        key,
        rule.name,
        label=f"{rule.name}{_UNIT_NOTES.get(unit, '')}",
        present_value=_describe_value(key, current_values[key]) if key in current_values else "",
        hint=t("", " ").join(hints),
        placeholder=placeholder,
        options=list(_OPTIONS.get(unit, {}).items()),
        is_multiline=unit == labels.WEIGHTS,
        inputmode={labels.STARS: "", labels.HOURS: "decimal"}.get(unit, "numeric"),
    )


def _format_period(first: date | str, last: date | str | None) -> str:
    if last:
        return f"{on_day(first)} – {on_day(last)}"
    return t(f"{on_day(first)}起", f"from {on_day(first)}")
