"""The case type of reported figures: an indicator's value with its meaning and source.

value       the exact value as text; ``number`` is the same as a JSON number
unit        the indicator's unit
meaning     "amount" (30 trained in May), "running" (80 so far this year) or "stock" (12 centres
            exist); empty if it was not stated and could not be assumed
is_assumed  the request stated no meaning
includes_merged  a successor's running total that is also for the organisations merged into it

Of these, only ``value`` is always present.

``fact`` is the indicator's key. ``is_total`` means that the value includes the organisations below,
and ``first`` and ``day`` are the ends of its period.

``is_reduced`` is the user's confirmation that a running total really fell. An entry without a
meaning is added to the others until someone clarifies it.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import load_form
from services.registers.core.case_forms.cases.options import reopen_transition
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.cases.indicators import indicator_options
from services.registers.core.figures.domain.entries import (
    MEANINGS,
    Entry,
    contradicted_total,
    entry_of,
    reported_rows,
)
from services.registers.core.figures.domain.errors import (
    ConfidentialTotalPeriod,
    InvalidStart,
    MeaningDoesNotFit,
    MergedTotalFalls,
    RunningTotalFalls,
    UnknownIndicator,
)
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import (
    MAX_VALUE,
    Indicator,
    parse_value,
    plain_number,
)
from services.registers.core.figures.domain.mergers import merged_total_before
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.store.indicators import spanning
from services.registers.core.figures.store.reported import (
    reported_read_filter,
    restated_entries,
    undecided_entries,
)
from services.registers.core.figures.views.entries import (
    indicator_cells,
    meaning_cells,
    value_cells,
)
from services.registers.core.figures.views.indicators import fit_entries, usable_indicators
from shared.cases import (
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    FormGroup,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.contracts.envelope import format_instant
from shared.ids import command_id, id_from
from shared.refusal import Refusal
from shared.security.auth import Identity


@dataclass(kw_only=True)
class _ReportedPolicy(RolePolicy):
    """Access by role, except to the entries of confidential indicators."""

    def single_case_rules(self, caller: Caller) -> AccessRules:
        if caller.identity is None:
            return AccessRules()
        confidential = caller.context.store.indicators.confidential_keys()
        return AccessRules(content=[reported_read_filter(caller.identity, confidential)])


def _complete_entry(change: CaseChange) -> None:
    """Check a new entry against its indicator, and store the meaning under which it counts."""
    record = change.record
    context = change.context
    organisation = context.store.replicas.known_organisation(record["organisation_id"])
    change.by.must_reach("coordinator", organisation["path"])
    indicator = usable_indicators(organisation, context, session=change.session).get(record["fact"])
    if indicator is None or indicator.kind == "ratio":
        raise UnknownIndicator(field="fact")
    value = parse_value(indicator, record["number"], "number")
    stated = record.get("meaning")
    meaning = stated or indicator.kind
    if (meaning == "stock") != (indicator.kind == "stock"):
        raise MeaningDoesNotFit(field="meaning")
    first = record.get("first") or ""
    is_total = bool(record.get("is_total"))
    entry = Entry(organisation["path"], record["day"], value, meaning, first, is_total)
    _check_span(indicator, entry)
    others = [] if meaning == "amount" else _other_entries(change, indicator, entry)
    contradicted = contradicted_total(entry, others) if meaning == "running" else None
    is_assumed = not (stated or is_total)
    # The indicator's kind does not fit the other entries, so a coordinator must clarify it.
    if is_assumed and (contradicted or any(other.day == entry.day for other in others)):
        meaning = ""
    elif contradicted and not record.get("is_reduced"):
        raise RunningTotalFalls(field="number", day=contradicted.day, value=str(contradicted.value))
    record |= {"number": plain_number(value), "value": str(value), "unit": indicator.unit}
    record |= {"meaning": meaning, "is_assumed": is_assumed}
    if meaning == "running" and not is_total:
        _include_merged(change, indicator, entry)
    context.store.indicators.set_used([indicator.key], change.session)


def _include_merged(change: CaseChange, indicator: Indicator, entry: Entry) -> None:
    """Make a successor's running total replace those of the merged units. Raises MergedTotalFalls.

    One that is too small for that, and whose meaning was only assumed, is added to theirs.
    """
    record = change.record
    store = change.context.store
    year = int(entry.day[:4])
    # The list starts with the organisation itself, so the rest are those merged into it.
    if not store.replicas.with_predecessors([record["organisation_id"]])[1:]:
        return
    entries = [entry._replace(at=format_instant(change.at), includes_merged=True)]
    # Confidential entries are not compared, because the error would quote their sum.
    if not indicator.confidential:
        where = spanning([entry.path])
        rows = store.indicators.entry_rows([indicator.key], period_of(year), where, change.session)
        entries += (entry_of(row, row["path"]) for row in rows)
    # Fitting sets ``entry.includes`` to the paths of the merged units that the entry is for.
    entry, *others = fit_entries(indicator, entries, year, change.by, change.context)
    before = merged_total_before(entry, others)
    if entry.value >= before or record.get("is_reduced"):
        record["includes_merged"] = bool(entry.includes)
    elif not record["is_assumed"]:
        units = store.replicas.organisations(map(organisation_id_of, entry.includes))
        names = [unit["name"] for unit in units.values()]
        raise MergedTotalFalls(field="number", names=names, value=str(before))


def _check_span(indicator: Indicator, entry: Entry) -> None:
    """Require a start, in the same year, for a total of amounts, and refuse one otherwise.

    A confidential total must cover whole half-years, so that it cannot reveal when a case arose.
    """
    new_year = f"{entry.day[:4]}-01-01"
    needs_start = entry.is_total and entry.meaning == "amount"
    is_start_valid = new_year <= entry.first <= entry.day if needs_start else not entry.first
    if not is_start_valid:
        raise InvalidStart(field="first")
    span = Period(entry.first or new_year, entry.day)
    if entry.is_total and indicator.confidential and not span.is_whole_half_years:
        raise ConfidentialTotalPeriod(field="day")


def _other_entries(change: CaseChange, indicator: Indicator, entry: Entry) -> list[Entry]:
    """Return the organisation's entries of that year, unless the caller may not know them."""
    if indicator.confidential and entry.path not in change.by.paths("coordinator"):
        return []
    store = change.context.store.indicators
    year = period_of(int(entry.day[:4]))
    store.lock(f"{change.record['organisation_id']}-{indicator.key}", change.session)
    rows = store.entry_rows([indicator.key], year, {"path": entry.path}, change.session)
    entries = [entry_of(row, entry.path) for row in rows]
    return fit_entries(indicator, entries, int(entry.day[:4]), change.by, change.context)


def _state_meaning(change: CaseChange) -> None:
    record = change.record
    meaning = change.values["meaning"]
    indicator = change.context.store.indicators.get_many([record["fact"]])[record["fact"]]
    if meaning not in ("amount", "stock" if indicator.kind == "stock" else "running"):
        raise MeaningDoesNotFit(field="meaning")
    record |= {"meaning": meaning, "is_assumed": False}


def _is_undecided(record: Record) -> bool:
    return not record.get("meaning") or bool(record.get("is_assumed"))


_MEANING = CaseField(name="meaning", zh="口径", en="meaning", kind="choice", choices=MEANINGS)
CLARIFY = Transition(
    "clarify",
    "说明口径",
    "State its meaning",
    sources=("open",),
    when=_is_undecided,
    inputs=(_MEANING,),
    on_apply=_state_meaning,
)
REPORTED = CaseType(
    "reported",
    ("数据填报", "Reported figures"),
    "reported",
    noun=("填报数据", "reported figure"),
    fields=(
        CaseField(name="organisation_id", zh="单位", en="organisation", kind="organisation"),
        CaseField(
            name="fact",
            zh="指标",
            en="indicator",
            kind="text",
            minimum=1,
            maximum=50,
            options=indicator_options,
            about="A preset's key or an indicator's id; see GET /api/v1/figures/indicators.",
        ),
        CaseField(
            name="number",
            zh="数值",
            en="value",
            kind="measure",
            maximum=MAX_VALUE,
            hint=("没有的填 0。", "Enter 0 for none."),
        ),
        CaseField(
            name="day",
            zh="截止日期",
            en="period end date",
            kind="date",
            hint=(
                "填这个数统计到哪一天。例如上半年的数，填6月30日。",
                (
                    "Enter the last day that the figure covers, such as 30 June for the first "
                    "half-year."
                ),
            ),
        ),
        CaseField(
            name="paper",
            zh="依据",
            en="source document",
            minimum=2,
            maximum=200,
            hint=(
                "例如：县卫健局2026年半年报表",
                "For example, county health bureau report, June 2026",
            ),
        ),
        replace(
            _MEANING,
            required=False,
            has_default=True,
            hint=(
                "一般不用选。这个数的算法与指标不同时才选，例如指标要本期数，而报表给的是累计数。",
                (
                    "Usually left empty. Choose one if your source counts differently from the "
                    "indicator, such as a running total instead of an amount."
                ),
            ),
            about="Defaults to the indicator's kind. If that contradicts another entry, the "
            "meaning stays empty, and the value is added until it is clarified.",
        ),
        CaseField(
            name="is_total",
            zh="含下级的合计数",
            en="total including lower organisations",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                "这个数已包含下级的，请勾选。同一时期下级填报的数和系统统计的数就不再重复计入。",
                (
                    "Tick this if the figure already includes the organisations below. Their "
                    "entries and the system's own count for that period are then not added again."
                ),
            ),
        ),
        CaseField(
            name="first",
            zh="起始日期",
            en="period start date",
            kind="date",
            required=False,
            blank=None,
            hint=(
                "勾选了“含下级的合计数”且填的是本期数时，请填从哪天算起；其他情况留空。",
                (
                    "If this is an amount for a period that includes lower organisations, enter "
                    "the period's first day. Otherwise leave it empty."
                ),
            ),
        ),
        CaseField(
            name="is_reduced",
            zh="累计数确有核减",
            en="the running total was reduced",
            kind="yes",
            required=False,
            blank=False,
        ),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    hides_initial_state=True,
    layout=Layout(
        columns=(
            ListColumn("fact", load=indicator_cells, note="paper"),
            "organisation_id",
            ListColumn("number", load=value_cells),
            ListColumn("meaning", load=meaning_cells),
            "day",
            "status",
        ),
        subtitle=("organisation_id",),
        lead=("number", "paper"),
        omitted=("fact",),
        form_groups=(FormGroup(("口径不同时", "Another counting method"), ("meaning",)),),
    ),
    transitions=(
        Transition("take_back", "作废", "Void this entry", target="void", role="coordinator"),
        reopen_transition(sources=("void",), role="coordinator"),
        CLARIFY,
    ),
    on_create=_complete_entry,
    on_save=lambda change: replace_fact_rows(change, reported_rows(change.record)),
    load_form_settings=load_form,
    policy=_ReportedPolicy(),
    description=(
        "填报外单位或以往的数据。已记录、已报送的不用再填。",
        "Figures from other bodies or earlier years. Leave out what is already recorded or sent.",
    ),
)


def restate_figures(entries: Sequence[Record], by: Identity, context: Context) -> None:
    """Create all entries or none, and void the earlier ones that they correct.

    A refusal's field is "number-" and the key of the indicator.
    """
    command = command_id()

    def work(session: ClientSession) -> None:
        cases = CaseRepository(REPORTED, context, session=session)
        for values in entries:
            key = id_from(command, values["fact"])
            for earlier in [*cases.iterate(restated_entries(values, key), by=by)]:
                cases.apply(earlier["_id"], "take_back", by=by)
            try:
                cases.create(values, by=by, case_id=key)
            except Refusal as refusal:
                refusal.field = f"number-{values['fact']}"
                raise

    context.store.transaction(work)


def clarify_year(key: str, meaning: str, by: Identity, context: Context) -> None:
    """State the meaning of an entry, and of its organisation's like entries of that year."""

    def work(session: ClientSession) -> None:
        cases = CaseRepository(REPORTED, context, session=session)
        entry = cases.apply(key, CLARIFY.name, {"meaning": meaning}, by=by)
        for other in [*cases.iterate(undecided_entries(entry), by=by)]:
            cases.apply(other["_id"], CLARIFY.name, {"meaning": meaning}, by=by)

    context.store.transaction(work)
