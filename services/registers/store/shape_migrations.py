"""Migrations that complete the figures, drafts, projects and awards of earlier releases."""

import os
import re
from decimal import Decimal
from functools import partial
from typing import cast
from zoneinfo import ZoneInfo

from services.registers.core.case_forms.store.collections import PROJECTS, REPORTED
from services.registers.core.figures.store.rows import COLLECTION as FACT_ROWS
from services.registers.planning.plans.domain.document import compact, index_of
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.review import Draft, unrepaired
from services.registers.planning.plans.store import DRAFTS
from services.registers.records.awards.store import ROUNDS
from services.registers.records.committee.store import MEMBERS
from services.registers.records.projects.domain.budgets import budget_error
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document

_BUDGET_SEPARATOR = re.compile(r"[\r\n，；;]|,(?!\d{3})")
# The groups are the name, the amount and an optional 万.
_BUDGET_ITEM = re.compile(
    r"(.+?)(?:[\s:：=-]+|(?<=[^\W\d_)）]))(\d[\d,]{0,11}(?:\.\d{1,4})?)\s*(万)?元?"
)


def complete_figures(database: Db, progress: Progress) -> None:
    """Give reported figures their exact value, and organisations and teams a history."""
    rows = database[FACT_ROWS]
    rewrite(rows, {"what": "reported", "value": None}, _add_value, progress)
    rewrite(
        database[REPORTED],
        {"value": None},
        lambda entry: {"$set": {"value": str(entry["number"])}},
        progress,
    )
    units = {"what": {"$in": ["organisation", "team"]}, "history": None}
    rewrite(rows, units, _add_history, progress)


def _add_value(row: Document) -> Document:
    """Leave the meaning empty, so that the value is added until a coordinator clarifies it."""
    value = Decimal(row["fen"]) / 100 if "fen" in row else Decimal(row["people"])
    return {"$set": {"value": str(value), "meaning": "", "first": "", "is_total": False, "at": ""}}


def _add_history(row: Document) -> Document:
    latest = {"day": row.get("until", row["day"]), "active": "until" not in row}
    history = {"0": {"day": row["day"], "active": True}, str(row["revision"]): latest}
    return {"$set": {"history": history}}


def complete_plan_drafts(database: Db, progress: Progress) -> None:
    """Give the drafts of release 0.4 a review state, and their proposals a place in the text."""
    rewrite(database[DRAFTS], {"revision": None}, _complete_draft, progress)


def _complete_draft(stored: Document) -> Document:
    draft = cast(Draft, {**unrepaired(len(stored["blocks"])), **stored})
    text = DraftText(draft["blocks"])
    whole = compact(text.words(0, text.starts[-1]))
    for item in draft["items"].values():
        index = index_of(draft["blocks"], item["block"])
        start, end = text.starts[index : index + 2]
        item["position"] = max(whole.find(compact(item["title"]), start, end), start)
        item["is_added"] = False
    for target in draft["targets"].values():
        start = text.starts[text.index_at(draft["items"][target["item"]]["position"])]
        target["position"] = max(whole.find(compact(target["words"]), start), start)
        target["length"] = len(compact(target["words"]))
    draft["next_key"] = max(map(int, [*draft["items"], *draft["targets"]]), default=0) + 1
    return {"$set": draft}


def store_unclear_budgets(database: Db, progress: Progress) -> None:
    """Store the lines of each budget that would now be refused, as they were first read.

    Earlier releases took the last number of each line.
    """
    projects = database[PROJECTS]
    budgets = projects.find({"budget": {"$gt": ""}}, ["budget", "yuan", "own_yuan"])
    unclear_ids = [project["_id"] for project in budgets if budget_error(project)]
    query = {"_id": {"$in": unclear_ids}, "unclear_budget_lines": None}
    rewrite(projects, query, _add_budget_lines, progress)


def _add_budget_lines(project: Document) -> Document:
    lines: dict[str, int] = {}
    for line in _BUDGET_SEPARATOR.split(project["budget"]):
        if item := _BUDGET_ITEM.fullmatch(line.strip()):
            yuan = Decimal(item[2].replace(",", "")) * (10_000 if item[3] else 1)
            lines[item[1]] = lines.get(item[1], 0) + int(yuan)
    stored = [{"name": name, "yuan": yuan} for name, yuan in lines.items()]
    return {"$set": {"unclear_budget_lines": stored}}


def date_projects_and_leaders(database: Db, progress: Progress) -> None:
    """Date each project's review and end as their forms now propose, and note teams' leaders."""
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    for step, planned in (("midway", "check_on"), ("done", "ends")):
        undated = {f"{step}.at": {"$exists": True}, f"{step}.day": None}
        rewrite(database[PROJECTS], undated, partial(_add_day, step, planned, zone), progress)
    rows = database[FACT_ROWS]
    for team in database["teams"].find({}, ["leader_ids"]):
        if row := rows.find_one({"_id": team["_id"], "what": "team"}, ["history"]):
            leaders = f"history.{max(row['history'], key=int)}.leader_ids"
            rows.update_one({"_id": team["_id"]}, {"$set": {leaders: team.get("leader_ids", [])}})


def add_award_years(database: Db, progress: Progress) -> None:
    """Leave each round's year unstated, so that it follows from its title or dates."""
    unstated = {"$set": {"for_year": None}}
    rewrite(database[ROUNDS], {"for_year": {"$exists": False}}, lambda _: unstated, progress)


def add_post_dates(database: Db, progress: Progress) -> None:
    """Leave the date of each committee member's post blank, so that it holds for her whole term."""
    blank = {"$set": {"post_since": None}}
    rewrite(database[MEMBERS], {"post_since": {"$exists": False}}, lambda _: blank, progress)


def _add_day(step: str, planned: str, zone: ZoneInfo, project: Document) -> Document:
    taken_on = project[step]["at"].astimezone(zone).date().isoformat()
    return {"$set": {f"{step}.day": min(project.get(planned) or taken_on, taken_on)}}
