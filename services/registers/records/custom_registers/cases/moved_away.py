"""Say how many rows of an earlier year left with the villages that have moved since.

The year's figures count those rows for the old town, but only the present one may read them. The
note gives their number, which is part of those figures, and nothing of their contents.
"""

from pathlib import PurePosixPath

from services.registers.core.figures.domain.registers import ROW_COUNT
from services.registers.records.custom_registers.cases.rows import RegisterRows, Selection
from services.registers.records.custom_registers.domain.definitions import role_for
from shared.language.english import agree
from shared.pages import t
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


def count_moved_away(
    rows: RegisterRows, selection: Selection, by: Identity
) -> list[tuple[OrganisationReplica, int]]:
    """Count, by village, the selected period's rows that the caller cannot read."""
    period = selection.period
    if period is None:
        return []
    replicas = rows.context.store.replicas
    role = role_for(rows.register)
    paths = by.paths(role)
    if selection.organisation_id:
        paths = [replicas.known_organisation(selection.organisation_id)["path"]]
        by.must_reach(role, paths[0])
    return [
        (village, count)
        for village in replicas.within_year(paths, int(period.last[:4]))
        if not by.reaches(role, village["path"])
        and (count := int(rows.totals_of([village["_id"]], period)[ROW_COUNT]))
    ]


def describe_moved_away(rows: RegisterRows, selection: Selection, by: Identity) -> str:
    """Return the note on those rows, or ""."""
    replicas = rows.context.store.replicas
    parts = []
    for village, count in count_moved_away(rows, selection, by):
        name = village["name"]
        parent = replicas.known_organisation(PurePosixPath(village["path"]).parent.name)["name"]
        zh = f"{name}{count}条（现属{parent}）"
        en = f"{agree(f'{count:,} row[s]', count)} of {name}, now under {parent}"
        parts.append(t(zh, en))
    if not (parts and selection.period):
        return ""
    year = selection.period.last[:4]
    listed = t("、", "; ").join(parts)
    return t(
        f"注：以下记录已随所在单位划出，不在此列出，但仍计入{year}年的工作总结：{listed}。",
        f"Note: these rows moved with their organisation and are not listed here, but the work "
        f"report for {year} still counts them: {listed}.",
    )
