"""The sections of the benchmark page. Each returns its paragraphs, or none if it has no results."""

import math
from collections.abc import Callable
from operator import itemgetter
from urllib.parse import urlsplit

from shared.json_types import JsonDict
from tests.benchmarks.contenders.ephios_site import WORKERS
from tests.benchmarks.entrants import in_words, title_of
from tests.benchmarks.markdown import figure, table, yes_or_no
from tests.benchmarks.measures.decade import REQUESTS, rush_ratios
from tests.benchmarks.measures.rush import APPLICANTS, PLACES, ROSTER_PAGE_ROWS
from tests.benchmarks.releases import BASELINE, CURRENT
from tests.benchmarks.result import middle
from tests.support.rush import CONNECTIONS

_COUNTIES_IN_A_PROVINCE = 100
_RUSH_SECONDS, _UTILISATION = 60, 0.5
_ATTENDANCES_A_YEAR, _CACHED_SHARE = 10, 0.25
_SLOWEST_PAGES = 8


def rush(results: JsonDict) -> list[str]:
    if "S11" not in results:
        return []
    rounds: dict[str, list[JsonDict]] = {}
    names = (row["release"] for row in results["S11"]["rounds"])
    earlier = next((name for name in names if name != CURRENT), BASELINE)  # as it was measured
    for release in (earlier, CURRENT):
        if own := [row for row in results["S11"]["rounds"] if row["release"] == release]:
            rounds[release] = own

    def line(title: str, read: Callable[[JsonDict], float]) -> list[str]:
        values = {release: [read(row) for row in own] for release, own in rounds.items()}
        baseline = middle(values.get(earlier, []))
        ratio = f"{figure(middle(values[CURRENT]) / baseline)} ×" if baseline else "–"
        cells = [", ".join(map(figure, own)) for own in values.values()]
        return [title, *cells, ratio]

    verified = [", ".join(yes_or_no(not row["faults"]) for row in own) for own in rounds.values()]
    lines = [
        line("Sign-ups per second", lambda row: row["sign_up"]["per_second"]),
        line("Check-ins per second", lambda row: row["check_in"]["per_second"]),
        line("Check-outs per second", lambda row: row["check_out"]["per_second"]),
        line("CPU per sign-up, ms", lambda row: row["sign_up"]["cpu_ms"]),
        line("CPU per check-in, ms", lambda row: row["check_in"]["cpu_ms"]),
        line("CPU per check-out, ms", lambda row: row["check_out"]["cpu_ms"]),
        line("Memory afterwards, MiB", lambda row: row["memory_mib"]),
    ]
    if "first_start_memory_mib" in rounds[CURRENT][0]:  # saved results may lack it
        lines.append(
            line("Memory after the first start, MiB", itemgetter("first_start_memory_mib"))
        )
    lines.append(["`verify` passed", *verified, ""])
    note = results["S11"]["note"]
    return [
        f"""{rounds[CURRENT][0]["people"]:,} volunteers sign up for one shift, check in and check \
out through nginx, {CONNECTIONS} requests at a time.
Each figure is one round on a new installation, with imported volunteers. The releases take turns,
on the same Python, MongoDB and RabbitMQ.
CPU covers every process until the background work ends.""",
        table(["", *rounds, f"Against {earlier}"], lines),
        *([f"Incomplete: {note}"] if note else []),
        _cpu_by_process(rounds),
        """Round trips are shared in batches, so most of this is spent per record: on the HTTP \
request, the sign-up, the ledger,
statistics, the inbox and the directory's totals. [Design decisions]\
(architecture.md#design-decisions) has the alternatives that were measured.""",
    ]


def _cpu_by_process(rounds: dict[str, list[JsonDict]]) -> str:
    splits = {
        release: [row["check_out"]["cpu_ms_by_process"] for row in own]
        for release, own in rounds.items()
    }
    names = sorted({name for own in splits.values() for split in own for name in split})
    costs = {
        name: [middle([split.get(name, 0) for split in own]) for own in splits.values()]
        for name in names
    }
    largest = sorted(costs, key=lambda name: -max(costs[name]))
    rows = {name: costs[name] for name in largest[:7]}
    rows["all others"] = [
        sum(costs[name][column] for name in largest[7:]) for column in range(len(splits))
    ]
    lines = ([name, *(f"{cost:.2f}" for cost in row)] for name, row in rows.items())
    return table(["CPU per check-out, ms", *splits], lines)


def latency(results: JsonDict) -> list[str]:
    paragraphs = []
    if row := results.get("pages"):
        large = row["details"]["large"]
        lines = [[title, page["p50"], page["p99"]] for title, page in large["pages"].items()]
        paragraphs += [
            f"""One installation has {large["volunteers"]:,} imported volunteers, of whom \
{large["rush"]["people"]:,} have just been through a rush.
Each page is requested up to 100 times through nginx, one at a time, without styles and scripts.""",
            table(["Page", "p50, ms", "p99, ms"], lines),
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


def resources(results: JsonDict) -> list[str]:
    titles = {"S2": "Memory (PSS) right after the rush", "S1": "CPU when idle"}
    lines = [
        [title, f"{figure(row['value'])} {row['unit']}"]
        for name, title in titles.items()
        if (row := results.get(name))
    ]
    if not lines:
        return []
    text = "All processes of that installation count, including the servers and the supervisor."
    if "S2" in results:
        groups: dict[str, float] = {}
        for name, size in results["S2"]["details"]["rush"]["memory_mib_by_process"].items():
            group = {"web": "web servers", "worker": "workers"}.get(name.split()[-1], name)
            groups[group] = groups.get(group, 0) + size
        ranked = sorted(groups.items(), key=lambda item: -item[1])
        text += f"\nIn MiB: {', '.join(f'{name} {size:.0f}' for name, size in ranked)}."
    return [table(["", "Result"], lines), text]


def overload(results: JsonDict) -> list[str]:
    if not (row := results.get("overload")):
        return []
    flood = row["details"]
    accepted, refused = flood["accepted"], flood["refused"]
    lines = [
        ["Refused", f"{refused['count']:,} ({refused['count'] / flood['sent']:.0%})"],
        ["Every failure is a 429 or 503 with `Retry-After`", yes_or_no(not row["value"])],
        ["Time to a refusal, p99", f"{figure(refused['p99'])} ms" if refused["count"] else "–"],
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
        f"\n- {title_of(name)} ({in_words(own[0]['choice'])}):"
        f" {figure(middle([lap['rate'] for lap in own]))}/s over {own[0]['credits']:,} events"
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


def growth(results: JsonDict) -> list[str]:
    if not (row := results.get("pages")):
        return []
    stages = row["details"]["small"], row["details"]["large"]
    costs = {
        f"{title}, ms at p50": [stage["pages"][title]["p50"] for stage in stages]
        for title in stages[1]["pages"]
    }
    for title, phase in (("sign-up", "sign_up"), ("check-out", "check_out")):
        costs[f"CPU per {title}, ms"] = [stage["rush"][phase]["cpu_ms"] for stage in stages]
    sizes = (
        f"{stage['volunteers']:,} volunteers, {stage['rush']['people']:,} in the shift"
        for stage in stages
    )
    lines = [
        [title, small, large, f"{figure(large / small)} ×"]
        for title, (small, large) in costs.items()
    ]
    return [
        table(["", *sizes, "Ratio"], lines),
        """The smaller rush comes first, so its CPU includes warming up.
`make bench ONLY=growth` prints the costs for ledgers and rosters of up to a million entries.
[A large office](large-office.md) covers imports, the directory and reports.""",
    ]


def decade(results: JsonDict) -> list[str]:
    if "decade-pages" not in results:
        return []
    details = results["decade-pages"]["details"]
    size, seconds, pages = details["size"], details["seconds"], details["pages"]
    first = max(pages, key=itemgetter("first"))
    ratios = rush_ratios(details["rush"], details["empty_rush"])
    lines = [
        ["The median page, p95", f"{figure(middle([page['p95'] for page in pages]))} ms"],
        [f"The slowest first request, `{first['path']}`", f"{figure(first['first'])} ms"],
        [
            "Sign-ups, check-ins and check-outs in a rush, against an empty installation",
            ", ".join(f"{figure(ratio)} ×" for ratio in ratios),
        ],
        ["Memory after the rush", f"{figure(details['rush']['memory_mib'])} MiB"],
        ["From starting a restore to serving", f"{figure(seconds['restore'])} s"],
        [
            f"`verify --changed` after {details['day']} check-outs",
            f"{figure(seconds['changed'])} s",
        ],
        ["The full `verify`", f"{figure(seconds['full'])} s"],
    ]
    commit = results["decade-pages"].get("commit")
    is_older = commit and commit != results.get("machine", {}).get("commit")
    return [
        *([f"**These figures are from an earlier commit, {commit}.**"] if is_older else []),
        f"""A county has {size["volunteers"]:,} volunteers, {size["activities"]:,} activities and \
{size["attendances"]:,} attendances, and is restored from its backup.
Each role requests every page in its menu, and staff five searches, {REQUESTS} times after a first \
request that fills the caches.
Its history has no corrections, merges or help requests.
One town's organiser is in charge of every activity, so her searches also read the other towns'.""",
        table(["", "Result"], lines),
        table(["The slowest pages", "For the", "p50, ms", "p95, ms"], _slowest_pages(pages)),
    ]


def _slowest_pages(pages: list[JsonDict]) -> list[list[str]]:
    """List each page once, with the role and the search word for which it was slowest."""
    lines: dict[str, list[str]] = {}
    for page in sorted(pages, key=itemgetter("p95"), reverse=True):
        path = urlsplit(page["path"]).path
        line = [f"`{path}`", page["role"], figure(page["p50"]), figure(page["p95"])]
        lines.setdefault(path, line)
    return list(lines.values())[:_SLOWEST_PAGES]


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
    notes = []
    if city := results.get("city-load", {}).get("details"):
        size, rushed = city["size"], city["rush"]
        lines.append(
            [
                "City, **measured**",
                size["volunteers"],
                f"{rushed['people']:,} in {figure(rushed['seconds'])} s",
                cores,
                f"{city['memory_mib'] / 1024:.1f}",
                f"{size['document_bytes'] / 2**30:.1f}",
            ]
        )
        notes.append(
            f"""The city's memory is taken after its bulk work and that rush. Its data lacks what \
[the copies](#a-city) leave out, so a real city has more.
Compressed and with its indexes, it takes {size["disk_bytes"] / 2**30:.1f} GiB on disk."""
        )
        if "processor" in results["city-load"]:
            notes.append("The city ran on another machine, so compare only its memory and data.")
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
        *notes,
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
