"""Sign-ups, the roster and overbooking against ephios, another volunteer management system."""

import time
from collections.abc import Sequence

from deploy.county.client import Client
from tests.benchmarks.contenders import ephios_site
from tests.benchmarks.contenders.ephios_site import Site
from tests.benchmarks.load import Outcome, closed_loop, request
from tests.benchmarks.measures import rush
from tests.benchmarks.measures.rush import APPLICANTS, PLACES, ROSTER_PAGE_ROWS, SignUpFigures
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import CURRENT
from tests.benchmarks.result import Result, middle, percentile
from tests.support.rush import CONNECTIONS

_CSRF_TOKEN = "k" * 32
_THROUGH_PROXY = {"X-Forwarded-Proto": "https", "Origin": "https://127.0.0.1"}


def measure(plan: BenchmarkPlan) -> list[Result]:
    """Measure ephios and compare it with this run's rounds of the rush, or else with a new one."""
    seconds = plan.size(30, 5)
    with ephios_site.running_site(plan.parts.log) as site:
        peer = _measure_site(site, max(rush.crowd_size(plan), APPLICANTS), seconds)
    plan.say(f"ephios: {peer}")
    rounds = plan.shared.get("rush") or [rush.run_round(plan, CURRENT)]
    ours = {key: middle([row["comparable"][key] for row in rounds]) for key in peer}
    ours["admitted"] = max(row["comparable"]["admitted"] for row in rounds)
    rates = ours["per_second"], peer["per_second"]
    result = Result("ephios", "≥ 10 ×", "times", round(rates[0] / rates[1], 2), *rates)
    result.exact = ours["admitted"] == PLACES and not any(row["faults"] for row in rounds)
    result.details = {
        "ours": ours,
        "other": peer,
        "seconds": seconds,
        "versions": ephios_site.versions(),
    }
    return [result]


def _measure_site(site: Site, people: int, seconds: float) -> SignUpFigures:
    """Oversubscribe a shift first, which also warms up the workers."""
    data = site.run_data_command("seed", str(people), str(PLACES))
    shifts, (organiser, *volunteers) = data["shifts"], data["sessions"]
    _sign_up(site, shifts["small"], volunteers[:APPLICANTS], seconds=120)
    outcome = _sign_up(site, shifts["rush"], volunteers, seconds)
    sent = outcome.statuses.total()
    _read_roster(site, shifts["small"], organiser)
    started = time.perf_counter()
    rows = _read_roster(site, shifts["full"], organiser)
    roster_seconds = time.perf_counter() - started
    confirmed = site.run_data_command("count")
    if confirmed.get(str(shifts["rush"])) != sent or rows != people:
        raise RuntimeError(f"ephios has {confirmed} after {sent} sign-ups, and listed {rows} rows")
    return SignUpFigures(
        sign_ups=sent,
        per_second=round(sent / outcome.seconds, 1),
        p99_ms=round(percentile(outcome.milliseconds(), 0.99), 1),
        roster_rows=rows,
        roster_seconds=round(roster_seconds, 3),
        admitted=confirmed[str(shifts["small"])],
    )


def _sign_up(site: Site, shift: int, sessions: Sequence[str], seconds: float) -> Outcome:
    """Post the form of the one-click sign-up button, without following its redirect."""
    form = f"signup_choice=sign_up&quick_action=1&csrfmiddlewaretoken={_CSRF_TOKEN}".encode()
    content_type = {"Content-Type": "application/x-www-form-urlencoded"}
    requests = [
        request("POST", f"/shifts/{shift}/signup/", _headers(session) | content_type, form)
        for session in sessions
    ]
    return closed_loop(site.port, requests, CONNECTIONS, seconds=seconds).require(302, "ephios")


def _read_roster(site: Site, shift: int, session: str) -> int:
    """Page through a shift's participations in the API and return their number."""
    client, rows = Client(f"http://127.0.0.1:{site.port}", connections=1, patience=0), 0
    headers = _headers(session) | {"Accept": "application/json"}
    while True:
        path = f"/api/participations/?shift={shift}&limit={ROSTER_PAGE_ROWS}&offset={rows}"
        page = client.send_ok("GET", path, headers=headers)
        rows += len(page["results"])
        if not page["next"]:
            return rows


def _headers(session: str) -> dict[str, str]:
    return _THROUGH_PROXY | {"Cookie": f"sessionid={session}; csrftoken={_CSRF_TOKEN}"}
