"""The city's section of the benchmark page."""

from shared.json_types import JsonDict
from tests.benchmarks.city.bulk_work import ROWS_EACH
from tests.benchmarks.city.live_work import INTERVALS
from tests.benchmarks.city.pages import PAGE_SECONDS, REQUESTS, SCOPES, Timings, slowdown
from tests.benchmarks.city.town import SHIFTS_PER_WEEK
from tests.benchmarks.markdown import figure, table

_PROBES = {
    "check_in": "A check-in",
    "hours": "From a check-out until she sees her hours",
    "alert": "From reporting danger until the SMS leaves",
}


def city(results: JsonDict) -> list[str]:
    pages, load = (results.get(name, {}).get("details") for name in ("city-pages", "city-load"))
    if not (pages or load):
        return []
    size = (pages or load)["size"]
    return [
        f"""{size["counties"]} counties have {size["organisations"]:,} organisations, \
{size["volunteers"]:,} volunteers and {SHIFTS_PER_WEEK * size["counties"] ** 2:,} shifts a week, \
with {size["sign_ups"]:,} sign-ups from a year ago to three weeks ahead.
One town is written by the product's handlers, and the others are copies of it under new ids.
The copies have no inboxes, time credits, event history or hash chain. Only two counties have
the directory's list of credits, and only the first has families and a plan.""",
        *(_pages(pages["pages"]) if pages else []),
        *(_load(load) if load else []),
    ]


def _pages(pages: dict[str, Timings]) -> list[str]:
    lines: list[list[object]] = [
        [
            title,
            *(own["p95"] if own else "failed" for own in timings.values()),
            f"{figure(ratio)} ×" if (ratio := slowdown(timings)) else "–",
        ]
        for title, timings in pages.items()
    ]
    firsts = (own["first"] if own and own["first"] else "failed" for own in pages["Today"].values())
    lines.insert(1, ["Today, first request", *firsts, ""])
    return [
        table(["Page, ms at p95", *SCOPES, "County against alone"], lines),
        f"""Each page is requested through nginx once and then {REQUESTS} times, or for up to \
{PAGE_SECONDS} seconds, without styles and scripts.
**County alone** is a second installation with only that county. The four users take turns, and the
ratio compares medians. The county's Today is the first page that each installation serves.
Without `kindhours watch`, which real installations run, Today also asks each service for its state.
The last row is timed with a stored round of it. The report skips the kinds of record that nobody
has, so an office that also has awards, visits and gifts waits longer.
[A large office](large-office.md#totals) compares Totals with release 0.6.""",
    ]


def _load(load: JsonDict) -> list[str]:
    lines = [
        [
            f"{title}, every {INTERVALS[kind]:g} s",
            *(load[phase][kind][key] for phase in ("quiet", "loaded") for key in ("p50", "p99")),
            f"{load['quiet'][kind]['count']:,} and {load['loaded'][kind]['count']:,}",
        ]
        for kind, title in _PROBES.items()
    ]
    return [
        f"""One county imports {load["rows"]:,} rows of hours, {ROWS_EACH} a person. Meanwhile it \
exports its other records and prints its report,
and afterwards it exports its hours. That takes {figure(load["seconds"]["everything"])} s, during \
which another county works:""",
        table(["In ms", "Quiet, p50", "p99", "Meanwhile, p50", "p99", "Samples"], lines),
        """The SMS provider is an imitation on the same machine. The check afterwards is \
`verify --changed`: it covers the new
journals and their chain, all hours of the people in them, and every replica, but not the overview's
series. The full check cannot pass on copies.""",
    ]
