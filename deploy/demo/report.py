"""The demo's results: the printed tables and the JSON report, ``var/demo.json``."""

import json
import os
import platform
from collections.abc import Iterable
from pathlib import Path

import psutil
from rich.console import Console
from rich.table import Table

from deploy.demo.state import DemoActivity, DemoCounty
from deploy.local.stack import Stack
from deploy.verify.readers import JOURNALS_ONLY, Databases
from deploy.verify.verifier import Verdict
from shared.json_types import JsonDict

_SAMPLE_ROWS = 8
_MEBIBYTE = 1024 * 1024
# The operations whose tallies in ``county.log.counts`` go into the report under the same name.
_COUNTED = ("back_entries", "corrections", "objections", "redemptions", "superseded")
_LABELS = {
    "sessions": "举办场次 · sessions held",
    "attendances": "服务人次 · attendances",
    "hours": "服务时长（小时）· hours",
    "stars": "达到星级 · stars reached (100 h)",
    "messages": "通知 · messages",
}


def print_results(county: DemoCounty, console: Console) -> JsonDict:
    """Print the result tables and return the totals for the report."""
    totals = _totals(county)
    _show_organisations(console, totals)
    _show_roster(_sample_activity(county), console)
    _show_inbox(county, console)
    sums = {
        "sessions": sum(len(held.shifts) for held in county.held_activities),
        "attendances": totals["total"]["attendances"],
        "hours": round(totals["total"]["minutes"] / 60, 1),
        "stars": county.databases.hours["accounts"].count_documents({"star": {"$gte": 1}}),
        "messages": county.databases.notifications["messages"].count_documents({}),
        "sign_ups": _statuses(county.databases),
    }
    table = Table(title="全县 · county totals", show_header=False, title_justify="left")
    for name, label in _LABELS.items():
        table.add_row(label, f"{sums[name]:,}")
    for status, count in sums["sign_ups"].items():
        table.add_row(f"报名 · sign-ups {status}", f"{count:,}")
    console.print(table)
    return sums


def _totals(county: DemoCounty) -> JsonDict:
    """Return {items, total}: the attendances and minutes of each organisation, and their sum."""
    now = county.clock.now()
    months = f"from={county.first_day:%Y-%m}&to={now:%Y-%m}"
    scope = f"organisation_id={county.organisation_id}&by=organisation"
    return county.coordinator.get(f"hours/totals?{scope}&{months}")


def _show_organisations(console: Console, totals: JsonDict) -> None:
    table = Table(title="各级组织 · by organisation", title_justify="left")
    for title in ("组织 · organisation", "人次 · attendances", "小时 · hours"):
        table.add_column(title, justify="left" if "organisation" in title else "right")
    for line in totals["items"]:
        if line["attendances"]:
            hours = f"{line['minutes'] / 60:,.1f}"
            table.add_row(line["name"], f"{line['attendances']:,}", hours)
    console.print(table)


def _sample_activity(county: DemoCounty) -> DemoActivity:
    """Return an activity whose roster has sign-ups in every status."""
    return next(
        activity for activity in county.activities if activity.script.scenario == "oversubscribed"
    )


def _show_roster(activity: DemoActivity, console: Console) -> None:
    shift_id = activity.shifts[0]["shift_id"]
    page = activity.organiser.get(f"rosters?shift_id={shift_id}&sort=status&limit={_SAMPLE_ROWS}")
    counts = ", ".join(f"{count} {status}" for status, count in page["counts"].items())
    title = f"花名册 · roster: {activity.script.title}: {counts}"
    table = Table(title=title, title_justify="left")
    for column in ("姓名 name", "编号 number", "电话 phone", "状态 status", "分钟 min", ""):
        table.add_column(column.replace(" ", "\n"))
    for row in page["items"]:
        table.add_row(
            row["name"],
            row["number"],
            row["phone"],
            row["status"],
            str(row["minutes_present"]),
            " ".join(row["marks"]),
        )
    console.print(table)


def _show_inbox(county: DemoCounty, console: Console) -> None:
    """Print the inbox of the volunteer with the most kinds of message."""
    per_person: list[JsonDict] = [
        {"$group": {"_id": "$volunteer_id", "kinds": {"$addToSet": "$kind"}}},
        {"$project": {"kinds": {"$size": "$kinds"}}},
        {"$sort": {"kinds": -1, "_id": 1}},
        {"$limit": 1},
    ]
    recipient = next(county.databases.notifications["messages"].aggregate(per_person), None)
    volunteer = county.by_id.get(recipient["_id"]) if recipient else None
    if volunteer is None:
        return
    inbox = volunteer.get("messages?limit=5")
    name = volunteer.person.profile["name"]
    table = Table(title=f"消息 · messages of {name}", show_header=False, title_justify="left")
    for _ in ("at", "title", "body"):
        table.add_column(overflow="fold")
    for message in inbox["items"]:
        table.add_row(message["at"][:10], message["title"], message["body"])
    console.print(table)


def _statuses(databases: Databases) -> dict[str, int]:
    counts = databases.activities["sign_ups"].aggregate([{"$sortByCount": "$status"}])
    return {row["_id"]: row["count"] for row in counts}


def figures(
    county: DemoCounty, verdict: Verdict, sums: JsonDict, memory: list[JsonDict]
) -> JsonDict:
    """Collect all of the demo's figures except its wall time.

    ``sums`` comes from ``print_results``, and ``memory`` from ``measure_memory``. ``exact`` means
    that no check found a fault. ``repeated`` counts the requests that the demo sent twice on
    purpose, and ``tries_again`` the client's retries. ``journals`` counts the ledger's
    transactions, without the hash-chain blocks in the same collection.
    """
    log = county.log
    findings = [str(finding) for finding in verdict.findings]
    # A finding starts with the number of its invariant. The demo checks I10 itself: a request that
    # is sent twice must get the same response.
    findings += [f"I10 {mismatch}" for mismatch in log.contradictions]
    return {
        "exact": not findings,
        "volunteers": county.size,
        "activities": len(county.activities),
        "check_ins": len(log.check_ins),
        "check_outs": len(log.check_outs),
        "journals": county.databases.hours["journals"].count_documents(JOURNALS_ONLY),
        **sums,
        "check_ins_per_second": log.check_ins_per_second,
        "corrected": log.counts["corrected"],
        "voided": log.counts["voided"],
        "reversed": len(log.reversed_ids),
        "reversals": county.databases.hours["journals"].count_documents({"kind": "reversal"}),
        "certificates": len(log.certificates),
        **{name: log.counts[name] for name in _COUNTED},
        "requests": county.client.requests,
        "repeated": log.repeated,
        "tries_again": county.client.retries,
        "refusals": dict(county.client.refusals),
        "findings": findings,
        "verified_in_seconds": verdict.seconds,
        "phases": county.phases.figures(),
        "memory_mib": round(sum(process["pss"] for process in memory), 1),
        "memory": memory,
        "machine": f"{os.cpu_count()} × {platform.machine()}, Python {platform.python_version()}",
    }


def write(path: Path, report: JsonDict) -> None:
    """Write the report atomically as JSON."""
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_suffix(".new")
    temporary.write_text(json.dumps(report, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")
    temporary.replace(path)


def measure_memory(stack: Stack) -> list[JsonDict]:
    """Return {name, pss, rss, cpu} for each process and its children, largest first.

    Sizes are in MiB. PSS apportions shared memory, so its sum is the real total. ``cpu`` is CPU
    seconds since the process started.
    """
    rows = []
    for name in stack.names:
        for number, process in enumerate(_process_tree(stack.process(name).pid)):
            try:
                sizes = process.memory_full_info()
                times = process.cpu_times()
            except psutil.Error:  # the process has exited
                continue
            part = f"{name}/{process.name()}" if number else name
            rows.append(
                {
                    "name": part,
                    "pss": round(sizes.pss / _MEBIBYTE, 1),
                    "rss": round(sizes.rss / _MEBIBYTE, 1),
                    "cpu": round(times.user + times.system, 1),
                }
            )
    return sorted(rows, key=lambda row: -row["pss"])


def _process_tree(pid: int) -> Iterable[psutil.Process]:
    try:
        parent = psutil.Process(pid)
        return [parent, *parent.children(recursive=True)]
    except psutil.Error:
        return []
