"""Where the CPU goes: ``python -m tests.benchmarks.profile check-in`` (or roster, balance, credit).

One thread of ours with a MongoDB of its own. Our time is sampled by CPU time, so that waiting and
other programs do not count, and given to the innermost function named below; MongoDB's is read from
the system.
"""

import json
import os
import signal
import sys
import time
from collections import Counter
from collections.abc import Callable
from importlib import import_module
from types import FrameType
from typing import Any

import click
import psutil
from pymongo import MongoClient
from werkzeug.test import EnvironBuilder

from deploy.local.embedded import temporary_mongo
from shared.settings import Settings
from tests.benchmarks.bank import Bank
from tests.benchmarks.job import VOLUNTEERS, Db, attendance
from tests.benchmarks.people import Keys
from tests.benchmarks.shift import ORGANISATION, PATH, SECRET, Shift

_REQUEST = {
    "_identify": "token and its signature",
    "Schema.load": "request schema",
    "Schema.dump": "response schema",
    "RequestMiddleware._log_request": "metrics and log",
    "OrjsonProvider.dumps": "JSON",
}
PARTS = {
    "check-in": _REQUEST
    | {"prove_presence": "code", "_build_check_in": "condition", "Attendance.check_in": "driver"},
    "roster": _REQUEST
    | {
        "Rosters.page": "driver, rows",
        "Rosters.count_by_status": "driver, counts",
        "AccessLog.record": "driver, access log",
        "serialise_roster_row": "lines",
    },
    "balance": _REQUEST
    | {
        "Accounts.find_for_volunteer": "driver, account",
        "get_star_rating": "stars",
        "get_balance": "balance",
    },
    "credit": {
        "find_event_error": "contract",
        "build_stint": "claims",
        "newer_stints": "overlaps",
        "interacting_stints": "overlaps",
        "allocate_all": "allocation",
        "explain_in_all_languages": "explanation",
        "_build_posting": "journals",
        "_sum_by_account": "balances",
        "Journals.nearby_summaries": "driver, known journals",
        "Journals.append": "driver, journals",
        "Accounts.get_many": "driver, accounts read",
        "Accounts.add": "driver, accounts written",
        "Chain.build_block": "blocks and hashes",
        "compress_batch": "outbox",
        "serialise_batch": "outbox",
        "_commit": "driver, commit",
        "hours_credited_event": "credit event",
    },
}
Work = Callable[[int], object]


def check_in(database: Db, count: int) -> Work:
    """The check-in of another person each time."""
    keys, shift = Keys(), Shift(database, count)
    sent = [raw.partition(b"\r\n\r\n") for raw in shift.requests(keys, "check-ins")]
    app, headers = _app("activities", database, keys), [_headers(head) for head, _, _ in sent]
    return lambda n: _ask(app, "POST", "/api/v1/check-ins", headers[n], data=sent[n][2])


def roster(database: Db, count: int) -> Work:
    """Pages of a hundred of a roster of ten thousand, one after another."""
    keys, page = Keys(), {"organisation_id": ORGANISATION, "limit": "100"}
    Shift(database, 10_000)
    app, headers = _app("activities", database, keys), keys.headers("e" * 24, ("coordinator", PATH))

    def turn(_: int) -> None:
        answer = _ask(app, "GET", "/api/v1/rosters", headers, query_string=page)
        page["cursor"] = json.loads(answer)["next_cursor"] or ""
        if not page["cursor"]:
            del page["cursor"]

    return turn


def balance(database: Db, count: int) -> Work:
    """The hours of another volunteer each time; everybody has three credits."""
    bank, keys = Bank(database), Keys()
    for start in range(0, 3 * VOLUNTEERS, 1_000):
        bank.credit([attendance(number) for number in range(start, start + 1_000)])
    app = _app("hours", database, keys)
    headers = [keys.headers(f"{number:024x}") for number in range(VOLUNTEERS)]
    return lambda n: _ask(app, "GET", "/api/v1/hours/me", headers[n % VOLUNTEERS])


def credit(database: Db, count: int) -> Work:
    """One batch of 400 attendances."""
    bank = Bank(database)
    lots = [[attendance(n * 400 + at) for at in range(400)] for n in range(count)]
    return lambda n: bank.credit(lots[n])


def _app(service: str, database: Db, keys: Keys) -> Any:
    create = import_module(f"services.{service}.wsgi").create  # reads the environment
    host, port = database.client.address or ("", 0)
    uri = f"mongodb://{host}:{port}/?directConnection=true"
    return create(Settings(service, uri, database.name, "", keys.public, "http://x"))


def _headers(head: bytes) -> dict[str, str]:
    pairs = (line.split(": ", 1) for line in head.decode().split("\r\n")[1:])
    return {key: value for key, value in pairs if key == "Authorization"}


def _ask(app: Any, method: str, path: str, headers: dict[str, str], **more: Any) -> bytes:
    if method == "POST":
        more["content_type"] = "application/json"
    given = list(headers.items())
    environ = EnvironBuilder(path, method=method, headers=given, **more).get_environ()
    lines: list[str] = []
    answer = b"".join(app.wsgi_app(environ, lambda line, *_: lines.append(line)))
    if lines != ["200 OK"]:
        raise RuntimeError(f"{lines}: {answer!r}")
    return answer


WORKS = {
    "check-in": (check_in, 6000, 1),
    "roster": (roster, 300, 1),
    "balance": (balance, 6000, 1),
    "credit": (credit, 50, 400),
}


@click.command()
@click.argument("what", type=click.Choice(list(WORKS)))
def main(what: str) -> None:
    """Microseconds of CPU for each check-in, page, balance or credit."""
    os.environ |= {
        "CODE_SECRET": SECRET,
        "CODE_SECONDS": "3600",
        "HOURS_KEYS_MASTER": "1:" + "A" * 43 + "=",
    }
    make, count, each = WORKS[what]
    found: Counter[str] = Counter()

    def tick(_: int, frame: FrameType | None) -> None:
        while frame and frame.f_code.co_qualname not in PARTS[what]:
            frame = frame.f_back
        found[PARTS[what][frame.f_code.co_qualname] if frame else "the rest"] += 1

    with temporary_mongo(cache="1") as uri, MongoClient[Any](uri, tz_aware=True, w="majority") as c:
        server = next(p for p in psutil.Process().children(True) if p.name() == "mongod")
        work, quiet = make(c["profile"], count), os.open(os.devnull, os.O_WRONLY)
        os.dup2(quiet, sys.stderr.fileno())  # the log is written, and read by nobody
        signal.signal(signal.SIGPROF, tick)
        for n in range(count // 10):
            work(n)
        before, used = sum(server.cpu_times()[:2]), time.process_time()
        signal.setitimer(signal.ITIMER_PROF, 0.002, 0.002)
        for n in range(count // 10, count):
            work(n)
        signal.setitimer(signal.ITIMER_PROF, 0)
        ours, theirs = time.process_time() - used, sum(server.cpu_times()[:2]) - before
    made, samples = (count - count // 10) * each, sum(found.values())
    click.echo(f"{what}: ours {ours / made * 1e6:.1f} us, MongoDB {theirs / made * 1e6:.1f} us")
    for part, times in found.most_common():
        share = times / samples
        click.echo(f"  {share:6.1%}  {ours / made * 1e6 * share:8.1f} us  {part}")


if __name__ == "__main__":
    main()
