"""Reassign the fact rows of a merged volunteer record (see shared/merges.py).

Service rows follow the ledger's events. Learner and honour rows keep their ids and change ``who``.
"""

from collections.abc import Mapping

from services.registers.domain.lines import Line


def reassign_rows(lines: Mapping[str, Line], origin: str, holder: str) -> dict[str, Line]:
    """Return the rows, all of which belong to the merge's records, as they should be stored."""
    rows = {key: dict(line) for key, line in sorted(lines.items())}
    for row in rows.values():
        is_movable = row.get("for", row.get("what")) in ("learner", "honour")
        if is_movable and row.get("merged_from", row["who"]) == origin:
            row |= {"who": holder, "merged_from": origin}
    _mark_repeated_learners([row for row in rows.values() if row.get("for") == "learner"])
    _copy_teams([row for row in rows.values() if row.get("for") == "presence"])
    return rows


def _mark_repeated_learners(rows: list[Line]) -> None:
    """Count a person once per course, however many of their records attended."""
    counted = set()
    for row in rows:
        row["repeated"] = (row["who"], row["ids"][0]) in counted
        if not all(part["void"] for part in row["parts"].values()):
            counted.add((row["who"], row["ids"][0]))


def _copy_teams(rows: list[Line]) -> None:
    """Give a moved credit's row the teams that only its attendance event names."""
    attended = {key: row for row in rows for key, part in row["parts"].items() if "void" in part}
    for row in rows:
        sources = [attended[key] for key in sorted(row["parts"]) if key in attended]
        if sources and all(source is not row for source in sources):
            row["ids"] = sources[0]["ids"]
