"""The case type of the indicators that an office defines for itself and those below it.

``is_used`` is set once a value or a ratio relies on an indicator, and fixes its unit and kind. One
with a ``register_id`` is computed from a custom register, which alone may change those.
"""

import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass, replace

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.domain.errors import (
    IndicatorInUse,
    IndicatorNameTaken,
    IndicatorOfRegister,
    InvalidRatioPart,
    NotARatio,
    RatioNotConfidential,
)
from services.registers.core.figures.domain.indicators import INDICATORS, KINDS, Indicator
from services.registers.core.figures.store.indicators import COLLECTION
from services.registers.core.figures.views.indicators import usable_indicators
from shared.cases import (
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseType,
    FormGroup,
    Layout,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.fields import Options
from shared.pages import t
from shared.security.auth import Identity

_PARTS = ("numerator", "denominator")


def organisations_in_view(paths: list[str], context: Context) -> list[str]:
    """Return the organisations above, at and below these paths."""
    replicas = context.store.replicas
    return [*{*replicas.lineage(paths), *(row["_id"] for row in replicas.outline(paths))}]


def enterable_indicators(by: Identity, context: Context) -> list[Indicator]:
    """List the indicators that take values in any of the caller's organisations."""
    ids = organisations_in_view(by.paths("coordinator"), context)
    return [
        indicator
        for indicator in (*context.store.indicators.defined_by(ids), *INDICATORS.values())
        if indicator.kind != "ratio" and not indicator.is_retired
    ]


def indicator_options(by: Identity, context: Context) -> Options:
    return label_indicators(enterable_indicators(by, context), context)


def label_indicators(indicators: list[Indicator], context: Context) -> Options:
    """Label indicators with their unit, and with their organisation where names are equal."""
    names = [indicator.zh for indicator in indicators]
    repeated = [row for row in indicators if names.count(row.zh) > 1]
    owners = context.store.replicas.organisations({row.organisation_id for row in repeated})
    options = []
    for row in indicators:
        unit = row.suffixes[1].strip()
        label = t(f"{row.zh}（{row.unit}）", row.words[1] + (f" ({unit})" if unit else ""))
        owner = owners.get(row.organisation_id) if row in repeated else None
        options.append((row.key, f"{label} · {owner['name']}" if owner else label))
    return options


@dataclass(kw_only=True)
class InheritedPolicy(RolePolicy):
    """Coordinators also read the definitions of the organisations above theirs."""

    def rules(self, caller: Caller) -> AccessRules:
        ids = organisations_in_view(caller.paths(self.read_role), caller.context)
        return AccessRules(content=[{"organisation_id": {"$in": ids}}])

    def check_read(self, caller: Caller, record: Record) -> None:
        above = caller.context.store.replicas.lineage(caller.paths(self.read_role))
        if record["organisation_id"] not in above:
            super().check_read(caller, record)


def _check_definition(change: CaseChange) -> None:
    record = change.record
    record["unit"] = record["unit"].replace("％", "%")
    if record["status"] == "retired":
        return
    # The register writes as the system, so an ``Identity`` means that a person is editing.
    if record.get("register_id") and isinstance(change.principal, Identity):
        for name in ("unit", "kind", "confidential"):
            if (record.get(name) or "") != (change.before.get(name) or ""):
                raise IndicatorOfRegister(field=name)
    if change.before.get("is_used"):
        _check_unchanged(change.before, record)
    _check_name(change)
    if record["kind"] == "ratio":
        _check_parts(change)
    elif given := [name for name in _PARTS if record.get(name)]:
        raise NotARatio(field=given[0])


def _check_unchanged(before: Record, record: Record) -> None:
    for name in ("unit", "kind", *_PARTS):
        if (before.get(name) or "") != (record.get(name) or ""):
            raise IndicatorInUse(field=name)
    # It may become confidential later, but the reverse would expose the values already entered.
    if before.get("confidential") and not record.get("confidential"):
        raise IndicatorInUse(field="confidential")


def _comparable(name: str) -> str:
    return "".join(unicodedata.normalize("NFKC", name).casefold().split())


def _check_name(change: CaseChange) -> None:
    """Refuse a new or restored name that some organisation would then see twice."""
    record = change.record
    store = change.context.store
    names = {
        field: record[field]
        for field in ("title", "english")
        if record.get(field) and (change.transition or record[field] != change.before.get(field))
    }
    taken = _lock_names(
        store.replicas.path_of(record), change.context, change.session, record["_id"]
    )
    for field, name in names.items():
        if _comparable(name) in taken:
            raise IndicatorNameTaken(field=field, name=name)


def check_new_names(
    names: Mapping[str, str], path: str, context: Context, session: ClientSession
) -> None:
    """Check the names, by field, of indicators defined together. Raises IndicatorNameTaken."""
    taken = _lock_names(path, context, session)
    for field, name in names.items():
        if _comparable(name) in taken:
            raise IndicatorNameTaken(field=field, name=name)
        taken.add(_comparable(name))


def _lock_names(path: str, context: Context, session: ClientSession, own_id: str = "") -> set[str]:
    """Return the other indicators' names, and block changes to names until the transaction ends."""
    indicators = context.store.indicators
    indicators.lock("names", session)
    ids = organisations_in_view([path], context)
    return {
        _comparable(name)
        for other in (*INDICATORS.values(), *indicators.defined_by(ids, session))
        if other.key != own_id and not other.is_retired
        for name in (other.zh, other.en)
    }


def _check_parts(change: CaseChange) -> None:
    """Require two plain indicators, and fix their kinds so that no cycle can arise."""
    record = change.record
    context = change.context
    if record.get("confidential"):
        raise RatioNotConfidential(field="confidential")
    organisation = context.store.replicas.known_organisation(record["organisation_id"])
    usable = usable_indicators(organisation, context, session=change.session)
    for name in _PARTS:
        key = record.get(name) or ""
        is_usable = key in usable and usable[key].kind != "ratio" and key != record["_id"]
        # An unchanged part stays valid even if it has been retired since.
        if not (is_usable or (key and key == change.before.get(name))):
            raise InvalidRatioPart(field=name)
    if record["numerator"] == record["denominator"]:
        raise InvalidRatioPart(field="denominator")
    context.store.indicators.set_used([record[name] for name in _PARTS], change.session)


_NUMERATOR = CaseField(
    name="numerator",
    zh="分子",
    en="numerator",
    kind="text",
    maximum=50,
    required=False,
    options=indicator_options,
    hint=("只有“口径”选了比率时才需要选择。", "Choose one only if this indicator is a ratio."),
    about="For a ratio: a preset's key or an indicator's id.",
)
INDICATOR = CaseType(
    "indicator",
    ("统计指标", "Indicators"),
    COLLECTION,
    noun=("指标", "indicator"),
    fields=(
        CaseField(name="title", zh="名称", en="name", kind="text", minimum=2, maximum=40),
        CaseField(
            name="english",
            zh="英文名称",
            en="name on English pages",
            kind="text",
            maximum=80,
            required=False,
        ),
        replace(
            ORGANISATION_FIELD,
            hint=(
                "该组织及其下级都可以使用这项指标。",
                "This organisation and those below it can use the indicator.",
            ),
        ),
        CaseField(
            name="unit",
            zh="计量单位",
            en="unit",
            kind="text",
            minimum=1,
            maximum=20,
            hint=("例如：户、人次、万元、%", "For example, households, hours or %"),
        ),
        CaseField(
            name="kind",
            zh="口径",
            en="kind",
            kind="choice",
            choices=KINDS,
            radios=True,
            hint=(
                "填报过数据后，单位和口径不能再改。",
                "The unit and kind are fixed once figures are entered.",
            ),
        ),
        _NUMERATOR,
        replace(_NUMERATOR, name="denominator", zh="分母", en="denominator"),
        CaseField(
            name="confidential",
            zh="保密",
            en="confidential",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                "上级只看合计，可能认出当事人的小数字不显示。",
                "Higher offices see totals, without numbers that could identify someone.",
            ),
        ),
    ),
    states={"open": ("使用中", "In use"), "retired": ("已停用", "Retired")},
    layout=Layout(
        lead=("kind", "numerator", "denominator"),
        omitted=("title",),
        form_groups=(
            FormGroup(("比率的分子和分母", "Parts of a ratio"), ("numerator", "denominator")),
        ),
    ),
    transitions=(
        Transition("retire", "停用", "Retire", target="retired"),
        reopen_transition(sources=("retired",), role="coordinator"),
    ),
    policy=InheritedPolicy(),
    editable=True,
    on_save=_check_definition,
    description=(
        "要统计的项目，如“两癌普查人次”。",
        "Something that you count, such as women screened.",
    ),
)
