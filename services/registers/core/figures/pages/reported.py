"""The pages of reported figures (/desk/reported), and the question about unclear entries.

Entries stored without a meaning can be unclear: 30 in March and 80 in June make 110 as amounts, but
80 as running totals. They are added up until a coordinator says which is meant.

The stored field ``fact`` holds the indicator's key.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple

from flask import Response, request
from marshmallow import Schema

from services.registers.context import Context
from services.registers.core.case_forms.pages import TITLE as FORM_FIELDS
from services.registers.core.figures.cases.indicators import enterable_indicators, label_indicators
from services.registers.core.figures.cases.reported import CLARIFY, REPORTED, clarify_year
from services.registers.core.figures.domain.entries import MEANINGS
from services.registers.core.figures.domain.errors import (
    MeaningDoesNotFit,
    OverlapUnstated,
    PartExists,
    TotalBelowPart,
    UnknownIndicator,
)
from services.registers.core.figures.domain.figures import Figure, Period
from services.registers.core.figures.domain.indicators import INSTRUCTIONS, Indicator, parse_value
from services.registers.core.figures.views.entries import format_value, value_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.overlaps import Overlap, find_overlaps
from services.registers.core.figures.views.unclear_entries import UnclearYear, unclear_years
from shared.cases import CaseField, CasePage, CaseView, schemas
from shared.cases.detail_rows import CaseDisplay
from shared.cases.fields import Options
from shared.cases.pages import CasePages
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, Form, Pages, done, t
from shared.security.auth import Identity
from shared.web import allow, current

URL = "/desk/reported"
SHEET_URL = f"{URL}/sheet"
INCLUDES = CaseField(
    name="includes",
    zh="是否已包含下级填报的数和系统中的记录",
    en="does it include lower organisations and the records?",
    kind="choice",
    choices={"yes": ("已包含", "Included"), "no": ("不包含，另外相加", "No, add them")},
    radios=True,
)
"""The question that the pages ask for ``is_total``. It has no default."""
_FIRST_HINT = (
    "选“已包含”且填的是本期数时，这个数从哪天算起。不填则从1月1日算起。",
    "For an amount that includes them, its first day. If left empty, it counts from 1 January.",
)
_MAX_QUESTIONS = 5
_UNCLEAR = TaskKind(
    "unclear_figure", Bilingual("口径待确认的数据", "Unclear figures"), URL, "question-circle"
)
_ANSWERS = {
    "running": ("是累计数，取最新一次", "Running totals: use the latest"),
    "stock": ("是实有数，取最新一次", "Stocks: use the latest"),
    "amount": ("是各自的数，应相加", "Separate amounts: add them"),
}


class UnclearEntriesWarning(NamedTuple):
    """The warning about one year's unclear entries, with a button for each answer."""

    title: str
    text: str
    href: str
    answers: list[Action]


class IndicatorGroup(NamedTuple):
    """The form's indicators of one kind, with what to enter for them."""

    kind: str
    label: str
    instruction: str
    options: Options


def question_about(unclear: UnclearYear) -> UnclearEntriesWarning:
    indicator = unclear.indicator
    # Any entry will do: clarifying one also clarifies the like entries of its year.
    href = f"{URL}/{unclear.entry_ids[0]}"
    name = t(*indicator.words)
    where = f"{unclear.organisation} · {unclear.year}"
    values = t("、", ", ").join(
        format_value(value, indicator) + t(f"（{day}）", f" ({day})")
        for day, value in unclear.values
    )
    return UnclearEntriesWarning(
        t(f"请确认“{name}”的口径（{where}）", f"Say what the entries for “{name}” mean ({where})"),
        t(
            f"{values}。这几个数目前是相加计算的；如果后一个已包含前一个，就会重复。",
            f"{values}. These are being added up, which counts twice if one includes another.",
        ),
        href,
        [
            Action(t(*_ANSWERS[meaning]), f"{href}/clarify", {"meaning": meaning})
            for meaning in (indicator.kind, "amount")
        ],
    )


def questions_for(
    figures: Iterable[Figure], unclear: Sequence[UnclearYear], scope: FigureScope
) -> list[UnclearEntriesWarning]:
    """Return the questions about the entries that count in these figures."""
    # A reported figure's ``kind`` is its indicator's key. For a percentage, look at the
    # denominator. ``parts`` has a ratio's two indicators, or else the indicator itself.
    keys = {figure.denominator or figure.filters.get("kind", "") for figure in figures}
    parts = {part for key in keys & scope.indicators.keys() for part in scope.indicators[key].parts}
    year = int(scope.period.first[:4])
    counted = [row for row in unclear if row.year == year and row.indicator.key in parts]
    return [question_about(row) for row in counted[:_MAX_QUESTIONS]]


def list_figure_tasks(by: Identity, *, context: Context) -> list[Task]:
    questions = map(question_about, unclear_years(by.paths("coordinator"), by, context))
    return _UNCLEAR.shorten(
        _UNCLEAR.task(
            question.href.rpartition("/")[2], question.title, question.text, href=question.href
        )
        for question in questions
    )


def is_total(answer: str, overlap: Overlap, indicator: Indicator, field: str) -> bool:
    """Read the answer to INCLUDES. Raises PartExists or OverlapUnstated if one is needed."""
    if answer in INCLUDES.choices or not overlap.is_possible:
        return answer == "yes" and overlap.is_possible
    if overlap.others:
        raise PartExists(field=field, value=format_value(overlap.others, indicator))
    raise OverlapUnstated(field=field)


def check_total(value: Decimal, overlap: Overlap, indicator: Indicator, field: str) -> None:
    """Raise TotalBelowPart if a total is less than what it is said to include."""
    if overlap.others and value < overlap.others:
        raise TotalBelowPart(field=field, value=format_value(overlap.others, indicator))


class ReportedPages(CasePages):
    """The case pages, with each value read and shown in its indicator's terms."""

    list_template = "figures/reported_list.html"
    form_template = "figures/reported_form.html"
    detail_template = "figures/reported_entry.html"

    def __init__(self, context: Context) -> None:
        related = {
            "/desk/indicators": ("统计指标", "Indicators"),
            f"{URL}/asked": (FORM_FIELDS.zh, FORM_FIELDS.en),
        }
        super().__init__(REPORTED, context, URL, related=related)
        self._context = context
        self._transitions.remove(CLARIFY)  # the question offers it

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()

        @blueprint.post("/<string:key>/clarify")
        @allow("coordinator")
        def clarify(key: str) -> Response:
            form = Form()
            schema = schemas.transition_schema(REPORTED, [CLARIFY], for_form=True)
            if not form.attempt(lambda: form.load(schema)):
                raise MeaningDoesNotFit
            clarify_year(key, form.result["meaning"], current(), self._context)
            return done(
                f"{URL}/{key}",
                "已确认这些数的算法，合计已重新计算。",
                "Saved. The totals have been recalculated.",
            )

        return blueprint

    def list_context(self, page: CasePage) -> dict[str, Any]:
        unclear = unclear_years(current().paths("coordinator"), current(), self._context)
        return {"questions": [question_about(year) for year in unclear[:_MAX_QUESTIONS]]}

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        store = self._context.store
        indicator = store.indicators.get_many([case["fact"]])[case["fact"]]
        unclear = unclear_years([store.replicas.path_of(case)], current(), self._context)
        described = {
            **case,
            "fact": t(*indicator.words),
            "number": format_value(value_of(case), indicator),
            "meaning": case.get("meaning")
            or t(
                "未注明是否为累计数，暂与其他各次填报相加",
                "Not stated, so it is added to the other entries",
            ),
            # None hides the row, where False would show "No".
            "is_total": case.get("is_total") or None,
            "is_reduced": case.get("is_reduced") or None,
        }
        view = CaseView(described, case.access, case.masked)
        display = CaseDisplay(REPORTED, view, [], URL, self.context)
        return {
            "title": t(*indicator.words),
            "lead": display.lead(),
            "details": display.details(),
            "questions": [question_about(row) for row in unclear if case["_id"] in row.entry_ids],
        }

    def load_new(self, form: Form, schema: Schema) -> dict[str, Any]:
        """Read the value in its indicator's unit, and state the meaning that the form explains."""
        submitted = form.submitted
        key = submitted.get("fact", "")
        text = submitted.get("number", "")
        indicator = self._context.store.indicators.get_many([key]).get(key)
        if key and indicator is None:
            raise UnknownIndicator(field="fact")
        # The schema validates a bare number. Restore the text afterwards, so that a form with
        # errors shows what the user entered.
        form.submitted = submitted.copy()
        try:
            if indicator and text.strip():
                form.submitted["number"] = str(parse_value(indicator, text, "number"))
            values = super().load_new(form, schema)
        finally:
            form.submitted = submitted
        if indicator is None:
            raise UnknownIndicator(field="fact")
        values |= {"number": text, "meaning": values["meaning"] or indicator.kind}
        return values | self._load_coverage(values, indicator, submitted.get(INCLUDES.name, ""))

    def _load_coverage(
        self, values: dict[str, Any], indicator: Indicator, answer: str
    ) -> dict[str, Any]:
        """Return ``is_total`` and ``first``, asking wherever the figure may have parts."""
        context = self._context
        home = context.store.replicas.known_organisation(values["organisation_id"])
        since_january = Period(f"{values['day'][:4]}-01-01", values["day"])
        overlaps = find_overlaps([indicator], home, since_january, current(), context)
        includes = is_total(answer, overlaps[indicator.key], indicator, INCLUDES.name)
        first = values.get("first") or since_january.first
        has_start = includes and values["meaning"] == "amount"
        if includes and first == since_january.first and not values.get("is_reduced"):
            value = parse_value(indicator, values["number"], "number")
            check_total(value, overlaps[indicator.key], indicator, "number")
        return {"is_total": includes, "first": first if has_start else None}

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        indicators = enterable_indicators(current(), self._context)
        labels = dict(label_indicators(indicators, self._context))
        groups = [
            IndicatorGroup(
                kind,
                t(*label),
                t(*INSTRUCTIONS[kind]),
                [(row.key, labels[row.key]) for row in indicators if row.kind == kind],
            )
            for kind, label in MEANINGS.items()
        ]
        # ``is_reduced`` confirms that a running total fell. Offer it only after a refused value.
        asks_to_confirm = "number" in form.errors or "is_reduced" in request.form
        # What the figure includes is asked once its organisation and indicator are known.
        asks_coverage = INCLUDES.name in form.errors or INCLUDES.name in request.form
        is_shown = {
            "is_reduced": asks_to_confirm,
            "is_total": asks_coverage,
            "first": asks_coverage,
        }
        shown = [_as_asked(field) for field in fields if is_shown.get(field.name, True)]
        if asks_coverage and INCLUDES not in shown:  # an office's form may hide ``is_total``
            shown.append(INCLUDES)
        variables |= {"groups": groups, "mergers": recent_mergers(current(), self._context)}
        return super().show_form(form, title, shown, key, **variables)


def _as_asked(field: CaseField) -> CaseField:
    if field.name == "is_total":
        return INCLUDES
    return replace(field, hint=_FIRST_HINT) if field.name == "first" else field


def recent_mergers(by: Identity, context: Context) -> list[str]:
    """Name this and last year's mergers in the caller's area."""
    replicas = context.store.replicas
    merged = [
        row
        # This lists the changes after the end of the given year.
        for row in replicas.moves_since(context.today.year - 2)
        if row.get("successor_id") and by.reaches("coordinator", row["path"])
    ]
    successors = replicas.organisations({row["successor_id"] or "" for row in merged})
    return [
        t(f"{row['name']}并入{successor['name']}", f"{row['name']} into {successor['name']}")
        for row in merged
        if (successor := successors.get(row["successor_id"] or ""))
    ]
