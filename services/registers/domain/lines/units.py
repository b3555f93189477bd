"""The fact row for an organisation or team, valid from its founding until it closes.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. "Unit" means an organisation or a team, and ``what`` says which. ``day`` is its founding
date and ``until`` its closing date.
"""

from datetime import tzinfo

from services.registers.domain.lines import Line, day_of
from shared.contracts.event import Event


def apply_unit_change(line: Line | None, event: Event, what: str, zone: tzinfo) -> Line:
    """Apply ``organisation_changed`` or ``team_changed`` to the row.

    ``history`` holds each revision's date and status, so that later edits move no earlier date. A
    team's row stays with the organisation that founded it, whose figures follow any merger.
    """
    data = event["data"]
    history = _history(line) if line else {}
    is_oldest = all(data["revision"] < int(revision) for revision in history)
    state = {"day": day_of(event["time"], zone), "active": data["status"] == "active"}
    history = {**history, str(data["revision"]): state}
    states = [history[revision] for revision in sorted(history, key=int)]
    path = data.get("path") or data["organisation_path"]
    return {
        "what": what,
        "kind": data.get("level", ""),
        "day": min(state["day"] for state in states),
        "ids": [],
        "path": line["path"] if line and not is_oldest else path,
        "history": history,
        **_closures(states),
    }


def _history(line: Line) -> dict[str, Line]:
    """Return the row's history, or what a row of an earlier release reveals of it."""
    if "history" in line:
        return dict(line["history"])
    latest = {"day": line.get("until", line["day"]), "active": "until" not in line}
    return {"0": {"day": line["day"], "active": True}, str(line["revision"]): latest}


def _closures(states: list[Line]) -> Line:
    """Return the row's ``until`` and ``gaps``, where they apply."""
    fields: Line = {}
    for state in states:
        if not state["active"]:
            fields.setdefault("until", state["day"])
        elif "until" in fields:
            gap = {"day": fields.pop("until"), "until": state["day"]}
            fields.setdefault("gaps", []).append(gap)
    return fields
