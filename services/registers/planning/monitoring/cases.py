"""The case type of monitored indicators, and the entry of one year's values.

For example, "screening rate at least 70% by 2030" lies in the ``area`` of health. Its yearly values
are entered by hand, or read from the indicator named in ``source``. Without a ``target``, the goal
is to improve on the ``baseline``.
"""

from collections.abc import Mapping
from dataclasses import replace

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.cases.indicators import label_indicators, organisations_in_view
from services.registers.core.figures.domain.indicators import INDICATORS, MAX_VALUE
from services.registers.core.figures.views.indicators import usable_indicators
from services.registers.planning.monitoring import domain
from services.registers.planning.monitoring.store import COLLECTION, list_monitored
from services.registers.planning.plans.domain.spans import MAX_YEARS, Span
from shared.cases import (
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    FormGroup,
    Layout,
    RolePolicy,
    Transition,
)
from shared.cases.fields import Options
from shared.security.auth import Identity


def _source_options(by: Identity, context: Context) -> Options:
    """Offer retired indicators too, so that an edit keeps its source."""
    ids = organisations_in_view(by.paths("coordinator"), context)
    known = (*context.store.indicators.defined_by(ids), *INDICATORS.values())
    return label_indicators([row for row in known if not row.confidential], context)


def _on_save(change: CaseChange) -> None:
    record = change.record
    if record["status"] != "open":
        return
    span = Span.of(record).validated()
    if record["target"] is None and record["baseline"] is None:
        raise domain.NothingToReach(field="target")
    for name in ("baseline", "target"):
        domain.check_precision(record[name], name)
    # Each year of the plan, up to this one, may have one value. A second is refused below.
    unused = {year for year in span.years if year <= change.today.year}
    for index, row in enumerate(record["yearly_values"]):
        if row["year"] not in unused:
            raise domain.YearOutsidePlan(field=f"yearly_values.{index}.year", years=span.label)
        unused.remove(row["year"])
        domain.check_precision(row["value"], f"yearly_values.{index}.value")
        domain.check_percentage(record, row["value"], f"yearly_values.{index}.value")
    record["yearly_values"].sort(key=lambda row: row["year"])
    if record["source"]:
        _check_source(change)
    identity = ("title", "area", "year", "end_year", "status")
    if any(record[name] != change.before.get(name) for name in identity):
        _check_room(change, span)


def _check_source(change: CaseChange) -> None:
    record = change.record
    context = change.context
    home = context.store.replicas.known_organisation(record["organisation_id"])
    usable = usable_indicators(home, context, with_retired=True, session=change.session)
    source = usable.get(record["source"])
    if source is None or source.confidential:
        raise domain.SourceUnusable(field="source")
    # Values are not converted, so the unit must be the source's, in Chinese or English.
    if record["unit"].replace("％", "%") not in source.unit_words:
        raise domain.SourceUnitDiffers(field="unit", unit=source.unit)
    if record["yearly_values"]:
        raise domain.ValuesComeFromSource(field="source")
    # From now on the source's unit and kind cannot change.
    context.store.indicators.set_used([source.key], change.session)


def _check_room(change: CaseChange, span: Span) -> None:
    """Refuse a duplicate, or more than MAX_MONITORED indicators in overlapping years."""
    record = change.record
    store = change.context.store
    # Concurrent saves conflict on this lock, so the later one sees the earlier.
    store.indicators.lock(f"monitoring-{record['organisation_id']}", change.session)
    others = [
        (row["title"], row["area"], Span.of(row))
        for row in list_monitored(store.database, record["organisation_id"], change.session)
        if row["_id"] != record["_id"] and {*Span.of(row).years} & {*span.years}
    ]
    if (record["title"], record["area"], span) in others:
        raise domain.AlreadyMonitored(field="title", name=record["title"])
    if len(others) >= domain.MAX_MONITORED:
        raise domain.TooManyMonitored(limit=domain.MAX_MONITORED)


_YEAR = CaseField(
    name="year", zh="年度", en="year", unit="年", kind="number", minimum=2000, maximum=2100
)
_VALUE = CaseField(name="value", zh="数值", en="value", kind="measure", maximum=MAX_VALUE)
_OPTIONAL_VALUE = replace(_VALUE, required=False, blank=None)
MONITORED = CaseType(
    "monitored_indicator",
    ("监测指标", "Monitored indicators"),
    COLLECTION,
    noun=("监测指标", "monitored indicator"),
    fields=(
        CaseField(name="title", zh="指标", en="indicator", minimum=2, maximum=100),
        CaseField(
            name="unit",
            zh="计量单位",
            en="unit",
            kind="text",
            minimum=1,
            maximum=20,
            hint=("例如：%、‰、1/10万、人", "For example, % or per 100,000"),
        ),
        CaseField(
            name="direction", zh="方向", en="direction", kind="choice", choices=domain.DIRECTIONS
        ),
        replace(_OPTIONAL_VALUE, name="baseline", zh="基期值", en="baseline"),
        replace(
            _OPTIONAL_VALUE,
            name="target",
            zh="目标值",
            en="target",
            hint=(
                "规划只要求“提高”或“降低”、没有具体数值的，此项留空。",
                "Leave empty if the plan only says that the value should rise or fall.",
            ),
        ),
        CaseField(
            name="department",
            zh="责任单位",
            en="responsible department",
            kind="text",
            minimum=2,
            maximum=100,
        ),
        CaseField(
            name="area",
            zh="领域",
            en="area",
            kind="text",
            required=False,
            maximum=50,
            hint=("例如：妇女与健康", "For example, women and health"),
        ),
        replace(_YEAR, zh="规划起始年", en="first year of the plan"),
        replace(_YEAR, name="end_year", zh="规划结束年", en="last year of the plan"),
        ORGANISATION_FIELD,
        CaseField(
            name="source",
            zh="取自统计指标",
            en="read from the indicator",
            kind="text",
            maximum=50,
            required=False,
            options=_source_options,
            about="A preset's key or an indicator's id, which then supplies the yearly values.",
        ),
        CaseField(
            name="yearly_values",
            zh="各年数值",
            en="yearly values",
            kind="members",
            members=(_YEAR, _VALUE),
            required=False,
            maximum=MAX_YEARS,
        ),
    ),
    states={"open": ("监测中", "Monitored"), "void": ("已作废", "Voided")},
    layout=Layout(
        columns=("title", "target", "unit", "end_year", "organisation_id", "department", "status"),
        lead=("direction", "baseline", "target", "unit", "yearly_values"),
        omitted=("title", "source"),
        form_groups=(
            FormGroup(("各年数值或其来源", "Values or their source"), ("source", "yearly_values")),
        ),
    ),
    transitions=(
        Transition("void", "作废", "Void this entry", target="void"),
        reopen_transition(sources=("void",), role="coordinator"),
    ),
    policy=RolePolicy(),
    editable=True,
    on_save=_on_save,
    description=(
        "登记妇女、儿童发展规划（两规）等多年规划的指标，逐年查看是否达标。",
        "Follow a long-term plan's indicators year by year.",
    ),
)


def enter_values(
    year: int, values: Mapping[str, float | None], by: Identity, context: Context
) -> None:
    """Set a year's values by record id, all or none. None removes a value."""

    def write(session: ClientSession) -> None:
        cases = CaseRepository(MONITORED, context, session)
        for key, value in values.items():
            stored = cases.get_for_edit(key, by=by)["yearly_values"]
            rows = [row for row in stored if row["year"] != year]
            rows += [] if value is None else [{"year": year, "value": value}]
            cases.edit(key, {"yearly_values": rows}, by=by)

    context.store.transaction(write)
