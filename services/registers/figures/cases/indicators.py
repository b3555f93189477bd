"""The case type of the indicators that an office defines for itself and those below it."""

import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass, replace

from pymongo.client_session import ClientSession

from services.registers.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.context import Context
from services.registers.figures.domain.errors import (
    IndicatorInUse,
    IndicatorNameTaken,
    IndicatorOfRegister,
    InvalidRatioPart,
    NotARatio,
    RatioNotConfidential,
)
from services.registers.figures.domain.indicators import INDICATORS, KINDS, Indicator
from services.registers.figures.store.indicators import COLLECTION
from services.registers.figures.views.indicators import usable_indicators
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
    copies = context.store.copies
    return [*{*copies.lineage(paths), *(row["_id"] for row in copies.outline(paths))}]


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
    owners = context.store.copies.organisations({row.organisation_id for row in repeated})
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
        above = caller.context.store.copies.lineage(caller.paths(self.read_role))
        if record["organisation_id"] not in above:
            super().check_read(caller, record)


def _check_definition(change: CaseChange) -> None:
    record = change.record
    record["unit"] = record["unit"].replace("％", "%")
    if record["status"] == "retired":
        return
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
    if before.get("confidential") and not record.get("confidential"):
        raise IndicatorInUse(field="confidential")


def _comparable(name: str) -> str:
    return "".join(unicodedata.normalize("NFKC", name).casefold().split())


def _check_name(change: CaseChange) -> None:
    """Refuse a new or restored name that some organisation would then see twice."""
    record, store = change.record, change.context.store
    names = {
        field: record[field]
        for field in ("title", "english")
        if record.get(field) and (change.transition or record[field] != change.before.get(field))
    }
    taken = _lock_names(store.copies.path_of(record), change.context, change.session, record["_id"])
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
    """Return the names that other indicators have, which then hold until the transaction ends."""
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
    record, context = change.record, change.context
    if record.get("confidential"):
        raise RatioNotConfidential(field="confidential")
    organisation = context.store.copies.known_organisation(record["organisation_id"])
    usable = usable_indicators(organisation, context, session=change.session)
    for name in _PARTS:
        key = record.get(name) or ""
        is_usable = key in usable and usable[key].kind != "ratio" and key != record["_id"]
        if not (is_usable or (key and key == change.before.get(name))):
            raise InvalidRatioPart(field=name)
    if record["numerator"] == record["denominator"]:
        raise InvalidRatioPart(field="denominator")
    context.store.indicators.mark_used([record[name] for name in _PARTS], change.session)


_NUMERATOR = CaseField(
    name="numerator",
    zh="分子",
    en="numerator",
    kind="text",
    maximum=50,
    required=False,
    options=indicator_options,
    hint=("仅比率需要。", "Only for a ratio."),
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
        replace(ORGANISATION_FIELD, hint=("其下级也可使用。", "Those below it can use it too.")),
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
                "本期数各次相加；累计数和实有数以最新一次为准。有数据后，单位和口径不能再改。",
                (
                    "Amounts are added up; of running totals and stocks, the latest counts. "
                    "The unit and kind are fixed once there are values."
                ),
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
                "上级看不到填报明细，也看不到村一级的小数字。",
                "Higher organisations see neither the entries nor a village's small numbers.",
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
        "指标用于填报数据、计划目标和工作总结。",
        "Indicators are used for reported figures, plan targets and the work report.",
    ),
)
