"""P10: the pages of a large roster, over HTTP."""

import time
from typing import Any

import requests
from pymongo import MongoClient

from deploy.local.ports import free_port
from shared.ids import new_id
from tests.benchmarks.load import closed_loop, request
from tests.benchmarks.people import Keys
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.result import Result, middle, percentile
from tests.benchmarks.shift import ORGANISATION, PATH, SECRET, Shift

_OURS = "services.activities.wsgi:app"


def measure(plan: BenchmarkPlan) -> list[Result]:
    """Pages of 100 of a roster of 10,000, walked to the end; the p99 of all pages."""
    keys, name = Keys(), f"bench_roster_{new_id()}"
    people = plan.size(10_000, 1_000)
    taken: list[float] = []
    with MongoClient[dict[str, Any]](plan.parts.mongo_uri, tz_aware=True) as client:
        Shift(client[name], people)
        server, port = serve(plan, _OURS, name, keys)
        try:
            rows = 0
            for _ in range(3):
                rows = _walk(port, keys, taken)
        finally:
            plan.parts.end(server)
            client.drop_database(name)
    worst = percentile(taken, 0.99)
    plan.say(f"roster page p99 {worst:.1f} ms over {rows} rows")
    found = Result(
        "P10-roster",
        "≤ 30",
        "ms per page at p99",
        round(worst, 2),
        middle(taken),
        exact=rows == people,
    )
    return [found]


def serve(plan: BenchmarkPlan, app: str, database: str, keys: Keys) -> tuple[Any, int]:
    """A gunicorn of two processes as production has them; returns it and its port.

    Raises RuntimeError when it does not answer within half a minute.
    """
    port = free_port()
    server = plan.parts.start(
        "gunicorn",
        "-c",
        "deploy/gunicorn.conf.py",
        app,
        MONGO_DATABASE=database,
        BIND=f"127.0.0.1:{port}",
        WEB_WORKERS="2",
        CODE_SECRET=SECRET,
        CODE_SECONDS="3600",
        TOKEN_PUBLIC_KEY=keys.public,
    )
    probe = request("GET", "/activities/healthz", {})
    for _ in range(600):
        if closed_loop(port, [probe], 1).statuses.get(0) is None:
            return server, port
        if server.poll() is not None:
            break
        time.sleep(0.05)
    plan.parts.end(server)
    raise RuntimeError(f"{app} did not start; its last words are in {plan.parts.log}")


def _walk(port: int, keys: Keys, taken: list[float]) -> int:
    headers = keys.headers("e" * 24, ("coordinator", PATH))
    rows = 0
    more: dict[str, str] = {}
    with requests.Session() as session:
        while True:
            query = {"organisation_id": ORGANISATION, "limit": "100", **more}
            started = time.perf_counter()
            answer = session.get(
                f"http://127.0.0.1:{port}/api/v1/rosters", params=query, headers=headers, timeout=30
            )
            taken.append((time.perf_counter() - started) * 1000)
            answer.raise_for_status()
            page = answer.json()
            rows += len(page["items"])
            if not page["next_cursor"]:
                return rows
            more = {"cursor": page["next_cursor"]}
