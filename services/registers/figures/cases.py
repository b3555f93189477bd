"""Write a case's fact rows, and the case type of manually reported figures with their sources."""

from services.registers.figures.domain.indicators import INDICATORS
from services.registers.figures.domain.office_rows import CARE_ROW_TYPES, Lines, reported_rows
from services.registers.figures.store.reported import reported_read_filter
from services.registers.forms.cases.form_settings import load_form
from services.registers.forms.cases.options import reopen_transition
from shared.cases import CaseChange, CaseField, CaseType, RolePolicy, Transition

_VOID = Transition("take_back", "作废", "Void this entry", target="void", role="coordinator")


def replace_fact_rows(change: CaseChange, lines: Lines) -> None:
    """Replace the case's fact rows within its transaction."""
    row_types = {line["what"] for line in lines.values() if line and "what" in line}
    if change.confidential and not row_types <= {*CARE_ROW_TYPES}:
        raise ValueError("a confidential case may only write CARE_ROW_TYPES; use set_facts")
    store = change.context.store
    store.lines.put(store.lines.get_many(lines, change.session), lines, change.session)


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
            kind="choice",
            choices={
                name: (
                    f"{indicator.zh}（{indicator.unit}）",
                    indicator.en[:1].upper() + indicator.en[1:],
                )
                for name, indicator in INDICATORS.items()
            },
        ),
        CaseField(
            name="number",
            zh="数值",
            en="value",
            amount=True,
            kind="number",
            minimum=1,
            maximum=10**12,
            unit="个|元",
        ),
        CaseField(
            name="day",
            zh="截止日期",
            en="period end date",
            kind="date",
            hint=(
                "计入该日期所在的半年和全年。",
                "The figure counts towards the half-year and year of this date.",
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
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    transitions=(_VOID, reopen_transition(sources=("void",), role="coordinator")),
    on_save=lambda change: replace_fact_rows(change, reported_rows(change.record)),
    load_form_settings=load_form,
    policy=RolePolicy(restriction=reported_read_filter),
    description=(
        "系统自动统计的数据无需填报。此处仅填报其他单位提供的数据，或系统启用前的数据。",
        "Only enter figures from other bodies, or from before you used this system.",
    ),
)
