"""The sections of the benchmark page. Each returns its paragraphs, or none if it has no results."""

import math

from shared.json_types import JsonDict
from tests.benchmarks.contenders.ephios_site import WORKERS
from tests.benchmarks.entrants import title_of
from tests.benchmarks.markdown import figure, table, yes_or_no
from tests.benchmarks.measures.office import GROUPS
from tests.benchmarks.measures.rush import APPLICANTS, PLACES, ROSTER_PAGE_ROWS
from tests.benchmarks.releases import CURRENT
from tests.benchmarks.result import middle
from tests.support.rush import CONNECTIONS

_COUNTIES_IN_A_PROVINCE = 100
_RUSH_SECONDS, _UTILISATION = 60, 0.5
_ATTENDANCES_A_YEAR, _CACHED_SHARE = 10, 0.25
_PHASES = {"sign_up": "Sign-ups", "check_in": "Check-ins", "check_out": "Check-outs"}


def rush(results: JsonDict) -> list[str]:
    if "S11" not in results:
        return []
    rounds = [row for row in results["S11"]["rounds"] if row["release"] == CURRENT]
    lines = [
        [
            title,
            ", ".join(figure(row[phase]["per_second"]) for row in rounds),
            ", ".join(figure(row[phase]["cpu_ms"]) for row in rounds),
        ]
        for phase, title in _PHASES.items()
    ]
    note = results["S11"]["note"]
    return [
        f"""{rounds[0]["people"]:,} volunteers sign up for one shift, check in and check out \
through nginx, {CONNECTIONS} requests at a time.
Each figure is one round on a new installation with {results["machine"]["cores"]} cores. \
CPU covers every process until the background work ends.""",
        table(["", "Per second", "CPU for each, ms"], lines),
        *([f"Incomplete: {note}"] if note else []),
    ]


def latency(results: JsonDict) -> list[str]:
    paragraphs = []
    if row := results.get("pages"):
        small = row["details"]["small"]
        large = row["details"]["large"]
        lines = [
            [title, page["p50"], page["p99"], small["pages"][title]["p50"]]
            for title, page in large["pages"].items()
        ]
        paragraphs += [
            f"""A county has {large["volunteers"]:,} volunteers, of whom \
{large["rush"]["people"]:,} have just been through a rush.
Each page is requested up to 100 times through nginx, one at a time, without styles and scripts.""",
            table(["Page", "p50, ms", "p99, ms", "p50 with a tenth of the people"], lines),
        ]
    loads = {"P7-calm": "Light load", "P7": "Half of peak"}
    lines = [
        [
            f"{title}, {figure(row['details']['rate'])}/s",
            *(row["details"][key] for key in ("count", "p50", "p99")),
        ]
        for name, title in loads.items()
        if (row := results.get(name))
    ]
    if lines:
        paragraphs += [
            """Hours are visible once their journal is committed; the time counts from the \
check-out's response.
**Peak** is the rate at which this installation checks out and credits a rush.""",
            table(["Hours visible", "Check-outs", "p50, ms", "p99, ms"], lines),
        ]
    return paragraphs


def office(results: JsonDict) -> list[str]:
    by_title: dict[str, list[JsonDict]] = {}
    for group in GROUPS:
        for timing in results[group]["details"][CURRENT] if group in results else ():
            by_title.setdefault(timing["title"], []).append(timing)
    if not by_title:
        return []
    lines = [
        [
            title,
            figure(timings[-1]["size"]),
            figure(timings[0]["cpu"] if timings[1:] else None),
            figure(timings[-1]["cpu"]),
            figure(timings[-1]["response"]),
        ]
        for title, timings in by_title.items()
    ]
    return [
        "Size counts people, rows, or a year's activities. Response is the slowest request's.",
        table(["", "Size", "CPU for a tenth, s", "CPU, s", "Response, s"], lines),
    ]


def _resources(results: JsonDict) -> str:
    text = "Memory is the proportional set size (PSS) of all processes, including the servers, \
right after the rush."
    rounds = results.get("S11", {}).get("rounds", [])
    sizes = [row.get("first_start_memory_mib") for row in rounds if row["release"] == CURRENT]
    if sizes and all(sizes):
        text += f"\nAn empty installation uses {figure(middle(sizes))} MiB after its first start."
    if idle := results.get("S1"):
        text += f"\nWhen idle, the county uses {figure(idle['value'])}% of one core."
    return text


def overload(results: JsonDict) -> list[str]:
    if not (row := results.get("overload")):
        return []
    flood = row["details"]
    accepted, refused = flood["accepted"], flood["refused"]
    lines = [
        ["Refused", f"{refused['count']:,} ({refused['count'] / flood['sent']:.0%})"],
        ["Every failure is a 429 or 503 with `Retry-After`", yes_or_no(not row["value"])],
        [
            "Accepted requests, p50 and p99",
            f"{figure(accepted['p50'])} and {figure(accepted['p99'])} ms",
        ],
        [
            "Memory before and at its peak",
            f"{flood['memory_mib_before']:,} and {flood['memory_mib_peak']:,} MiB",
        ],
        [
            "Every accepted check-out credited exactly once",
            yes_or_no(not flood["wrongly_credited"]),
        ],
    ]
    return [
        f"""{flood["sent"]:,} check-outs arrive at three times the peak, {figure(flood["rate"])} \
a second, whatever the responses. None is retried.
[Clusters and overload](../operate/cluster.md#overload) has the admission limits.""",
        table(["", "Result"], lines),
    ]


def peers(results: JsonDict) -> list[str]:
    return [*_ephios(results), *_components(results)]


def _ephios(results: JsonDict) -> list[str]:
    if not (row := results.get("ephios")):
        return []
    details = row["details"]
    sides, versions = (details["ours"], details["other"]), details["versions"]
    roster = (
        f"Reading a roster of {sides[1]['roster_rows']:,}, {ROSTER_PAGE_ROWS} rows a request, s"
    )
    overbooked = [max(0, side["admitted"] - PLACES) for side in sides]
    lines = [
        [
            "Sign-ups per second",
            *(side["per_second"] for side in sides),
            f"{figure(row['value'])} ×",
        ],
        ["Sign-up at p99, ms", *(side["p99_ms"] for side in sides), ""],
        ["Sign-ups in the run", *(side["sign_ups"] for side in sides), ""],
        [roster, *(side["roster_seconds"] for side in sides), ""],
        [f"Overbooked when {APPLICANTS} apply for {PLACES} places", *overbooked, ""],
    ]
    return [
        table(["", "Kindhours", f"ephios {versions['ephios']}", "Ratio"], lines),
        f"""[ephios](https://github.com/ephios-dev/ephios) manages volunteers' shifts for medical \
services. It runs as its installation guide
advises: production settings, PostgreSQL {versions["PostgreSQL"]}, Redis {versions["Redis"]} and \
{WORKERS} gunicorn workers. Both products get {CONNECTIONS}
connections, confirm a place at once and commit to disk. The differences:""",
        f"""- ephios's rush stops after {details["seconds"]} seconds.
  That favours it, because each sign-up loads the shift's earlier ones.
- ephios has no nginx in front, keeps its database connections open, and runs no periodic job.
  Kindhours runs whole, with its background work.
- ephios's API cannot sign up, so it gets the one-click form with a session cookie, and the
  redirect is not followed. Kindhours gets JSON with a token.
- Both rosters come from the API, with different fields.""",
    ]


def _components(results: JsonDict) -> list[str]:
    titles = {
        "P6": "Check-ins against a bare WSGI app with one majority write",
        "P3": "Credits against the fastest batching consumer",
        "P4": "Credits against the minimal consumer",
    }
    rows = {title: results[name] for name, title in titles.items() if name in results}
    if not rows:
        return []
    lines = [
        [title, row["ours"], row["other"], f"{figure(row['value'])} ×"]
        for title, row in rows.items()
    ]
    laps = {
        name: own for row in rows.values() for name, own in row["details"].get("laps", {}).items()
    }
    consumers = "".join(
        f"\n- {title_of(name)}: {figure(middle([lap['rate'] for lap in own]))} credits a second"
        for name, own in laps.items()
    )
    return [
        table(["One component alone, per second", "Kindhours", "Other", "Ratio"], lines),
        f"""Ratios are medians over interleaved rounds. Both web applications have the same gunicorn
settings; the bare one does not route, verify a token and a code, validate, log or count requests.

A credit is one check-out posted to the ledger. All consumers get the same events, 1% of
them twice, and write the same documents with the same indexes and majority writes. Only Kindhours
also validates contracts, checks overlaps and publishes events. The minimal consumer is a raw kombu
loop with 100 events per message and no checks. Each has its best known settings;
`ARGS=--search` tries others.
{consumers}""",
    ]


def decade(results: JsonDict) -> list[str]:
    method = """`make bench ONLY=decade` builds a county with a million attendances in \
`var/decade`, restores it from its backup, and times its pages,
a rush and a full `verify`. Its history has no corrections, merges or help requests."""
    if "decade-pages" not in results:
        return [method]
    details = results["decade-pages"]["details"]
    times = [page["p95"] for page in details["pages"]]
    lines = [
        ["The median page at p95, ms", middle(times)],
        ["The slowest page at p95, ms", max(times)],
        ["Memory after a rush, MiB", details["rush"]["memory_mib"]],
        ["From starting a restore to serving, s", details["seconds"]["restore"]],
        ["A full `verify`, s", details["seconds"]["full"]],
    ]
    return [method, table(["", "Result"], lines)]


def sizing(results: JsonDict) -> list[str]:
    if not (row := results.get("S2")):
        return []
    county, cores = row["details"], int(results["machine"]["cores"])
    crowd, check_out = county["rush"]["people"], county["rush"]["check_out"]
    per_volunteer, per_attendance = county["bytes_per_volunteer"], county["bytes_per_attendance"]
    data_gib = county["volunteers"] * (per_volunteer + _ATTENDANCES_A_YEAR * per_attendance) / 2**30
    seconds, memory_gib = crowd / check_out["completed_per_second"], row["value"] / 1024
    lines = [
        [
            "County, **measured**",
            county["volunteers"],
            f"{crowd:,} in {figure(seconds)} s",
            cores,
            f"{memory_gib:.1f}",
            f"*{data_gib:.1f}*",
        ]
    ]
    factor = _COUNTIES_IN_A_PROVINCE
    needed = crowd * factor * check_out["cpu_ms"] / 1000 / _RUSH_SECONDS / _UTILISATION
    copies = math.ceil(needed / cores)
    memory = copies * memory_gib + _CACHED_SHARE * data_gib * factor
    lines.append(
        [
            "Province, *extrapolated*",
            county["volunteers"] * factor,
            f"*{crowd * factor:,} in {_RUSH_SECONDS} s*",
            f"*{copies * cores}*",
            f"*{math.ceil(memory)}*",
            f"*{data_gib * factor:.0f}*",
        ]
    )
    header = [
        "",
        "Volunteers",
        "Check-outs credited",
        "Cores",
        "Memory in use, GiB",
        "First year's data, GiB",
    ]
    return [
        table(header, lines),
        _resources(results),
        f"""Figures in italics were not measured. They assume:

- A check-out costs {figure(check_out["cpu_ms"])} ms of CPU at any size, work spreads evenly over \
the cores, and they are {_UTILISATION:.0%} busy.
  One MongoDB primary takes all of a service's writes, so this may not hold for a province.
- Every {cores} cores need the county's memory again, and MongoDB caches {_CACHED_SHARE:.0%} of \
the data. The operating
  system and the replicas of a [cluster](../operate/cluster.md) are extra.
- A volunteer serves {_ATTENDANCES_A_YEAR} times a year. As measured, a volunteer takes \
{per_volunteer / 1000:.1f} kB and an attendance {per_attendance / 1000:.1f} kB of
  uncompressed documents. Indexes, photos and backups are extra.""",
    ]
