"""Time the office pages of a village, a county and the city, and of the county alone."""

from collections.abc import Callable, Iterator, Mapping
from datetime import timedelta
from typing import TypedDict
from urllib.parse import quote

import click
from pymongo import MongoClient

from shared.health import store
from shared.health.checks import WATCH, Check
from shared.storage.mongo import Document
from shared.time.clock import system_clock
from tests.benchmarks.city.town import BUILT_AT, VILLAGE_COORDINATOR_PHONE
from tests.benchmarks.decade.builder import sign_in
from tests.benchmarks.installation import Installation
from tests.benchmarks.result import middle, percentile
from tests.benchmarks.visitor import Page, Sample, Visitor

ALONE, COUNTY = "County alone", "County"
SCOPES = (ALONE, COUNTY, "Village", "City")
WATCHED_TODAY = "Today, with `watch`"
REQUESTS, PAGE_SECONDS = 20, 4
_TURNS = 4
_SEARCHES = {
    "a surname": ("王", "hits-people"),
    "pinyin": ("wang", "hits-people"),
    "phone digits": ("0058", "hits-people"),
    "no match": ("鼹鼠", "Nothing matches"),
}


class Timing(TypedDict):
    """Milliseconds, and per request the database commands and the documents examined."""

    first: float | None  # None if it failed
    p50: float
    p95: float
    requests: int
    commands: int
    examined: int


Timings = dict[str, Timing | None]
"""One page by scope. None stands for a failed or incomplete response."""


def _list_pages(county: MongoClient[Document]) -> list[Page]:
    [village] = county["kindhours_volunteers"]["people"].distinct(
        "organisation_id", {"phone": f"+86{VILLAGE_COORDINATOR_PHONE}"}
    )
    own = {"organisation_id": village}
    [activity] = county["kindhours_activities"]["activities"].find(own).sort("starts_at", -1)[:1]
    shift = f"/office/schedule?shift={activity['shifts'][0]['shift_id']}"
    searches = _SEARCHES | {"an activity": (activity["title"][:2], "hits-activities")}
    last_month = BUILT_AT.replace(day=1) - timedelta(days=1)
    return [
        Page("Today", "/office", ("Active volunteers", "Places filled")),
        *(
            Page(f"Search: {title}", f"/office/search?word={quote(word)}", (text,))
            for title, (word, text) in searches.items()
        ),
        Page("Overview", "/office/overview", ('id="work"', 'id="fill_rate"')),
        Page("Work report", f"/desk/report/{BUILT_AT.year - 1}", ("</html>",)),
        Page("Totals", "/office/reports", ("<tbody",)),
        Page("Totals: by person", f"/office/reports?period={last_month:%Y-%m}", ('id="people"',)),
        Page("Schedule: week", "/office/schedule", ("</html>",)),
        Page("Schedule: week and a shift", shift, ("shift-summary",)),
        Page("Schedule: month", "/office/schedule/month", ("</html>",)),
        Page("Roster", "/office/rosters", ("</html>",)),
        Page("People", "/office/people", ("<tbody",)),
    ]


def time_pages(
    alone: Installation, city: Installation, requests: int, say: Callable[[str], object]
) -> Iterator[tuple[str, Timings]]:
    """Yield each page's title and timings. Today is the first page that either has served."""
    with (
        MongoClient[Document](alone.mongo_uri) as small,
        MongoClient[Document](city.mongo_uri) as large,
    ):
        users = (
            (alone, small, sign_in(alone, "coordinator")),
            (city, large, sign_in(city, "coordinator")),
            (city, large, sign_in(city, "volunteer", VILLAGE_COORDINATOR_PHONE)),
            (city, large, sign_in(city, "administrator")),
        )
        visitors = {
            scope: Visitor(system, mongo, user.token())
            for scope, (system, mongo, user) in zip(SCOPES, users, strict=True)
        }
        today, *others = _list_pages(small)
        yield today.title, _time_page(today, visitors, requests, say)
        for mongo in (small, large):
            _record_watch(mongo)
        for page in (*others, today._replace(title=WATCHED_TODAY)):  # the banner is cached a while
            yield page.title, _time_page(page, visitors, requests, say)


def _record_watch(mongo: MongoClient[Document]) -> None:
    """Store a round of ``kindhours watch``. The command itself would back up and verify."""
    check = Check(WATCH, store.WATCH_TITLE, "ok", store.WATCH_TITLE)
    store.record(mongo[f"kindhours_{store.SERVICE}"], check, system_clock(), timedelta(hours=1))


def _time_page(
    page: Page, visitors: Mapping[str, Visitor], requests: int, say: Callable[[str], object]
) -> Timings:
    """Let the visitors take turns, so that a change in the machine's speed affects them all."""

    def request(scope: str, count: int) -> Sample | None:
        try:
            return visitors[scope].sample(page, count)
        except click.ClickException as error:
            say(f"{scope}: {error.message}")
            return None

    firsts = {scope: request(scope, 1) for scope in visitors}
    samples: dict[str, list[Sample]] = {scope: [] for scope in visitors}
    for count in (1, *(len(range(turn, requests - 1, _TURNS)) for turn in range(_TURNS))):
        for scope, own in list(samples.items()):
            spent = [time for sample in own for time in sample.milliseconds]
            if not count or sum(spent) + count * middle(spent) > 1000 * PAGE_SECONDS:
                continue
            if sample := request(scope, count):
                own.append(sample)
            else:
                del samples[scope]
    return {
        scope: _summarise(first, samples[scope]) if scope in samples else None
        for scope, first in firsts.items()
    }


def _summarise(first: Sample | None, samples: list[Sample]) -> Timing:
    times = [time for sample in samples for time in sample.milliseconds]
    return Timing(
        first=round(first.milliseconds[0], 1) if first else None,
        p50=round(middle(times), 1),
        p95=round(percentile(times, 0.95), 1),
        requests=len(times),
        commands=round(min(sample.operations for sample in samples)),
        examined=round(min(sample.examined for sample in samples)),
    )


def slowdown(timings: Timings) -> float | None:
    """Return the county's median inside the city as a multiple of that alone."""
    inside, alone = timings[COUNTY], timings[ALONE]
    return round(inside["p50"] / alone["p50"], 2) if inside and alone else None
