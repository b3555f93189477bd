"""The inputs for an answer's figures, with hints that say what each value should include."""

from dataclasses import dataclass

from services.registers.reporting.notices_and_returns.cases.reading import OpenReturn
from services.registers.reporting.notices_and_returns.domain.asks import (
    period_asked,
)
from services.registers.reporting.notices_and_returns.views import labels
from services.registers.reporting.notices_and_returns.views.mergers import MergedUnit
from services.registers.reporting.notices_and_returns.views.questions import AskedIndicator
from shared.pages import Form, t
from shared.pages.words import full_date


@dataclass(frozen=True, slots=True)
class AnswerField:
    name: str
    label: str
    hint: str


def answer_field(question: AskedIndicator, opened: OpenReturn, form: Form) -> AnswerField:
    indicator = question.indicator
    asks = opened.notice["asks"]
    hints = _merger_hints(question, opened.own_part.units, is_prefilled=not form.sent)
    if question.collected is not None:
        below = labels.format_value(question.collected)
        hints.append(
            t(
                f"下级已报送 {below}，会自动加上，不用再填。",
                f"The {below} sent from below is added for you.",
            )
        )
    if question.counted is not None:
        counted = labels.format_value(question.counted)
        hints.append(
            t(
                f"按系统记录统计为 {counted}，供您核对。",
                f"For comparison, your records give {counted}.",
            )
        )
    # A confidential indicator has no ``counted``, even if the records prefilled it.
    elif question.source == "records":
        hints.append(
            t(
                "这个数已按系统记录填好，请核对。",
                "This number was filled in from your records. Check it.",
            )
        )
    if question.source == "entries":
        hints.append(
            t(
                "其中已包含此前在“数据填报”中填过的数。",
                "It includes what was entered earlier under Reported figures.",
            )
        )
    if indicator.kind == "stock":
        last = full_date(period_asked(asks).last)
        hints.append(t(f"填{last}当天实际有多少。", f"Enter how many there are on {last}."))
    elif indicator.kind == "running":
        first = full_date(period_asked(asks).first)
        hints.append(t(f"填{first}以来的累计数。", f"Enter the total since {first}."))
    if indicator.confidential:
        hints.append(
            t(
                "这是保密数据，报送后上级能看到这个数。",
                "This figure is confidential, but the offices above will see it once you send it.",
            )
        )
    return AnswerField(
        f"figures.{indicator.key}", labels.input_label(indicator), t("", " ").join(hints)
    )


def _merger_hints(
    question: AskedIndicator, units: list[MergedUnit], *, is_prefilled: bool
) -> list[str]:
    """Say which merged organisations' amounts the value includes or leaves out.

    A form that is shown again holds the user's input, so there the hints are instructions.
    """
    added = t("应含{0}的 {1}。", "Include {1} from {0}.")
    removed = t("不应含{0}的 {1}。", "Leave out {1} from {0}.")
    if is_prefilled:
        added = t("已含{0}的 {1}。", "Includes {1} from {0}.")
        removed = t("已减去{0}的 {1}。", "No longer includes {1} from {0}.")
    return [
        (added if unit.change > 0 else removed).format(
            unit.organisation["name"], labels.format_value(abs(value))
        )
        for unit in units
        if (value := question.merged.get(unit.organisation["_id"])) is not None
    ]
