"""P6: check-ins over HTTP against a bare WSGI application with one majority write."""

from pymongo import MongoClient

from shared.ids import new_id
from shared.json_types import JsonDict
from tests.benchmarks.load import closed_loop
from tests.benchmarks.measures.web import serve
from tests.benchmarks.people import Keys
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.result import Result, middle
from tests.benchmarks.shift import Shift

_APPS = {"ours": "services.activities.wsgi:app", "other": "tests.benchmarks.bare_wsgi:app"}
_CONNECTIONS = 64
_WARM_UP_REQUESTS = 200


def measure(plan: BenchmarkPlan) -> list[Result]:
    """Send the same requests to both applications in turn, under the same gunicorn settings."""
    keys, people = Keys(), plan.size(3_000, 300) + _WARM_UP_REQUESTS
    rounds: list[dict[str, float]] = []
    exact = True
    with MongoClient[JsonDict](plan.parts.mongo_uri, tz_aware=True) as client:
        database = client[f"bench_check_in_{new_id()}"]
        shifts = [Shift(database, people) for _ in range(plan.rounds)]
        ports = {side: serve(plan, app, database.name, keys)[1] for side, app in _APPS.items()}
        for shift in shifts:
            requests = shift.requests(keys, "check-ins")
            rounds.append({side: _rate(port, requests) for side, port in ports.items()})
            exact &= shift.inside() == people
            plan.say(f"check-ins/s: {rounds[-1]['ours']:,.0f}; bare: {rounds[-1]['other']:,.0f}")
    ratio = round(middle([rates["ours"] / rates["other"] for rates in rounds]), 3)
    ours, other = (middle([rates[side] for rates in rounds]) for side in _APPS)
    return [Result("P6", "≥ 0.7 ×", "times", ratio, ours, other, rounds, exact)]


def _rate(port: int, requests: list[bytes]) -> float:
    closed_loop(port, requests[:_WARM_UP_REQUESTS], _CONNECTIONS)
    outcome = closed_loop(port, requests[_WARM_UP_REQUESTS:], _CONNECTIONS)
    return round(outcome.require(200, "checking in").good / outcome.seconds, 1)
