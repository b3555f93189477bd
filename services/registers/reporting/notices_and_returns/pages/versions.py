"""The versions of an answer, as a return's page shows them."""

from dataclasses import dataclass
from decimal import Decimal

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.cases.reading import OpenReturn, Version
from services.registers.reporting.notices_and_returns.domain.records import (
    Answer,
)
from services.registers.reporting.notices_and_returns.domain.sums import (
    rates_above_100,
    sum_figures,
    with_ratios,
)
from services.registers.reporting.notices_and_returns.views import labels, sheets
from shared.pages import t
from shared.pages.words import when


@dataclass(frozen=True, slots=True)
class _ShownFigure:
    label: str
    value: str
    parts: str
    counted: str
    """The records' value, if the answer differs from it."""
    is_above_100: bool


@dataclass(frozen=True, slots=True)
class ShownVersion:
    answer: Answer
    heading: str
    byline: str
    figures: list[_ShownFigure]
    table: sheets.Grid
    organisations: list[str]
    progress: str
    reason: str


def shown_version(
    version: Version, opened: OpenReturn, names: dict[str, str], context: Context
) -> ShownVersion:
    answer = version.answer
    number = version.answer["version"]
    # (Chinese, English, badge tone), or None if the answer is not about a plan item.
    state = labels.ITEM_STATES.get(answer["item_status"] or "")
    on_behalf = t("上级代录", "Recorded on its behalf") if answer["is_on_behalf"] else ""
    byline = (names.get(answer["author_id"]), when(answer["sent_at"]), on_behalf)
    return ShownVersion(
        answer=answer,
        heading=t(f"第{number}次报送", f"Version {number}"),
        byline=" · ".join(filter(None, byline)),
        figures=_shown_figures(answer, opened),
        table=sheets.rows_grid(opened.notice["asks"]["columns"], answer["rows"]),
        organisations=sheets.organisation_names(answer["rows"], context),
        progress=" · ".join(filter(None, (state and t(*state[:2]), labels.progress_label(answer)))),
        reason=version.rejection["reason"] if version.rejection else "",
    )


def _shown_figures(answer: Answer, opened: OpenReturn) -> list[_ShownFigure]:
    values = with_ratios(sum_figures([answer["figures"]]), opened.indicators)
    figures = []
    for indicator in opened.indicators:
        key = indicator.key
        parts = ""
        if answer["is_own_part"] and key in answer["own_figures"]:
            part = Decimal(answer["own_figures"][key])
            own, below = map(labels.format_value, (part, Decimal(answer["figures"][key]) - part))
            parts = t(f"（下级 {below} + 本级 {own}）", f"({below} from below + {own} own)")
        counted = answer["counted"][key] if labels.differs_from_records(answer, key) else None
        figures.append(
            _ShownFigure(
                label=labels.indicator_heading(indicator),
                value=labels.format_value(values[key]),
                parts=parts,
                counted=labels.format_value(counted) if counted else "",
                is_above_100=bool(rates_above_100(answer["figures"], [indicator])),
            )
        )
    return figures
