"""The work report's sentence for the indicators that no other sentence states.

For example, an office's own indicator 美丽庭院, in 户, gets the clause 美丽庭院{}户. In such a
template, {} marks the number and [s] or [person|people] an English plural, so ``NO_MARKUP``
replaces these brackets in names.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from services.registers.core.figures.domain.indicators import Indicator
from services.registers.planning.plans.domain import Target
from services.registers.reporting.work_reports.domain.precision import TEN_THOUSAND_YUAN
from services.registers.reporting.work_reports.domain.sentences import Clause, Sentence, Words
from shared.parsing.numbers import PERCENT, YUAN

NO_MARKUP = str.maketrans("{}[]", "()()")
_PLURALS = {
    " people": " [person|people]",
    " times": " time[s]",
    " households": " household[s]",
    " sessions": " session[s]",
    " courses": " course[s]",
    " hours": " hour[s]",
}
_MEASURE_WORDS = (
    " 处",
    " 家",
    " 所",
    " 支",
    " 份",
    " 项",
    " 座",
    " 篇",
    " 起",
    " 例",
    " 笔",
    " 批",
)
"""Chinese counting words, for which English has nothing."""


class Answer(NamedTuple):
    """The state of an indicator's value in the report's period."""

    has_value: bool
    is_zero: bool
    is_suppressed: bool
    has_entries: bool


class Wording(NamedTuple):
    """A measure's names and the units that follow its number."""

    zh: str
    en: str
    zh_unit: str
    en_unit: str

    @property
    def templates(self) -> Words:
        # On bytes, isalnum and isalpha accept only ASCII. On str, they accept Chinese too.
        before = " " * self.zh[-1:].encode().isalnum()  # Latin words must not touch the number
        after = " " * self.zh_unit[:1].encode().isalpha()
        return f"{self.zh}{before}{{}}{after}{self.zh_unit}", f"{self.en} {{}}{self.en_unit}"

    @property
    def is_action(self) -> bool:
        """Check whether the Chinese name begins with a verb, so that it can follow 计划 or 还需."""
        return self.zh.startswith(("新成立", "新建", "新增", "走访困难", "创建"))

    @property
    def en_object(self) -> str:
        """Return the English that can follow a verb: {} household[s] for “Model courtyards”."""
        return f"{{}}{self.en_unit} for {self.en}"


def indicator_sentence(
    indicators: Iterable[Indicator], answers: Mapping[str, Answer], others: Iterable[Sentence]
) -> Sentence:
    """Build one clause for each indicator that ``others`` lack, or omit as an entered zero."""
    figures = [clause.figure for sentence in others for clause in sentence.clauses]
    # A figure that reads an indicator has the filters {"what": "reported", "kind": <its key>}.
    stated = {figure.filters["kind"] for figure in figures if figure.filters["what"] == "reported"}
    denominators = {figure.denominator for figure in figures}
    clauses = [
        _clause(indicator, answer)
        for indicator in indicators
        if ((answer := answers[indicator.key]).is_zero and answer.has_entries)
        or indicator.key not in stated | denominators
    ]
    return Sentence("indicators", clauses, ("", "Other indicators: "))


def wording_of(measure: Indicator | Target) -> Wording:
    """Return the names and units of a measure as they may stand in a template."""
    suffixes = measure.suffixes if isinstance(measure, Indicator) else (measure.unit, "")
    if measure.unit == YUAN:  # the formatted amount includes it
        suffixes = ("", "")
    zh, en, zh_unit, en_unit = (
        text.translate(NO_MARKUP) for text in (measure.zh, measure.en, *suffixes)
    )
    if isinstance(measure, Indicator) and measure.organisation_id:
        en = f"“{en}”"
    if en_unit in _MEASURE_WORDS:
        en_unit = ""
    elif measure.unit == TEN_THOUSAND_YUAN:
        en_unit = " (in units of 10,000 yuan)"
    return Wording(zh, en, zh_unit, _PLURALS.get(en_unit, en_unit))


def _clause(indicator: Indicator, answer: Answer) -> Clause:
    is_ratio = indicator.kind == "ratio"
    has_dated_rows = bool(indicator.register_id) and indicator.kind == "amount"
    # A retired indicator is stated only if its value comes from this period's own data.
    is_current = answer.has_entries or has_dated_rows or not indicator.is_retired
    return Clause(
        f"value_{indicator.key}",
        *wording_of(indicator).templates,
        # A suppressed ratio is worded like any other rate.
        PERCENT if is_ratio and answer.is_suppressed else indicator.unit,
        indicator.figure,
        is_shown=is_current and (answer.has_value or (answer.is_suppressed and not is_ratio)),
        statement=_statement(indicator),
        register=indicator.register_id,
        subject="" if indicator.column else wording_of(indicator).zh,
    )


def _statement(indicator: Indicator) -> Words:
    """Put a verb after the name, which may be any phrase: 美丽庭院共计65户, 挂牌率为46%."""
    wording = wording_of(indicator)
    zh = "共计"
    en = "totalled"
    if indicator.kind == "ratio" or indicator.unit == PERCENT:
        zh = "为"
        en = "stood at"
    elif indicator.kind == "stock":
        zh = "共有"
        en = "stood at"
    if not wording.en_unit and indicator.unit != YUAN:
        en = "numbered"
    return wording._replace(zh=wording.zh + zh, en=f"{wording.en} {en}").templates
