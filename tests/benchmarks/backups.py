"""How long a backup and its restore take: ``python -m tests.benchmarks.backups 100000 200000``.

For each size the bank credits so many journals, with the histories they leave. The commands are
those of an operator; the restore fills the queues again, and the workers take all of it once more.
"""

import os
import re
import resource
import sys
import tempfile
import time
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click
import psutil

from deploy.local import keys
from deploy.local.embedded import temporary_mongo
from deploy.verify.messages import NOTIFIED_TYPES
from deploy.verify.readers import open_databases
from services.notifications.inbox.operations import notify_volunteers
from services.notifications.store import Store
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import parse_body
from shared.health import bus_store
from shared.storage import outbox
from shared.time.clock import system_clock
from tests.benchmarks.bank import Bank
from tests.benchmarks.job import attendance, growing
from tests.benchmarks.parts import ROOT
from tests.contexts import make_context

_BATCH = 400
_PHASE = re.compile(r"^(\w.+?)  ([\d.]+) s$", re.MULTILINE)


def fill(uri: str, journals: int) -> None:
    """What the services have of so many attendances, some months ago, and all is taken."""
    found = open_databases(uri)
    bank, messages = Bank(found.hours), Store(found.notifications)
    for first in range(0, journals, _BATCH):
        events = [attendance(number) for number in range(first, first + _BATCH)]
        if not bank.credit(events):
            raise RuntimeError(f"the batch at {first} was not credited")
        found.activities["sign_ups"].insert_many([_attended(event["data"]) for event in events])
        outbox.archive_messages(
            found.activities, outbox.build_messages([{outbox.FIELD: outbox.pack_events(events)}])
        )
        records = outbox.pending(found.hours, "journals", _BATCH)
        lots = outbox.build_messages(records)
        for number, lot in enumerate(lots, first):
            told = parse_body(lot["body"]) if lot["type"] in NOTIFIED_TYPES else []
            notify_volunteers(told, context=make_context(store=messages, zone=UTC), by=())
            lot["_id"] = growing("0d", number)
        outbox.archive_messages(found.hours, lots)
        outbox.clear(found.hours, "journals", records)
    for service in SERVICES:
        mine = [one for one in SUBSCRIPTIONS if one.startswith(f"{service}.")]
        queues = [{"handler": one, "waiting": 0, "dead": 0, "letters": []} for one in mine]
        bus_store.save_snapshot(
            found.of(service), {"trouble": None, "queues": queues}, system_clock()
        )


def _attended(data: dict[str, Any]) -> dict[str, Any]:
    """The row of who was there, as far as ``verify`` reads it."""
    times = {name: datetime.fromisoformat(data[name]) for name in ("check_in_at", "check_out_at")}
    interval = {name: data[name] for name in ("attendance_id", "revision", "void")} | times
    who = {name: data[name] for name in ("volunteer_id", "shift_id")}
    more = {"start": times["check_in_at"], "revision": None, "intervals": [interval]}
    return {"_id": data["sign_up_id"], **who, **more}


def timed(folder: Path, *words: str, **more: str) -> str:
    """Run a command of the operator; how long it and its phases took, and its largest memory."""
    started, spent, largest = time.monotonic(), _cpu(), 0
    environment = {**os.environ, "KINDHOURS_DATA": str(folder), **more}
    with tempfile.TemporaryFile("w+") as said:
        command = [sys.executable, "-m", "deploy.cli", *words]
        running = psutil.Popen(command, cwd=ROOT, env=environment, stdout=said, stderr=said)
        while running.poll() is None:
            largest = max(largest, _memory(running))
            time.sleep(0.2)
        said.seek(0)
        told = said.read()
        if running.returncode:
            raise click.ClickException(told)
        phases = ", ".join(f"{name} {seconds} s" for name, seconds in _PHASE.findall(told))
    seconds, spent = time.monotonic() - started, _cpu() - spent
    return f"{seconds:.0f} s, {spent:.0f} s of CPU, {largest / 2**20:.0f} MiB ({phases})"


def _cpu() -> float:
    """Seconds of all that was started here, MongoDB too."""
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    alive = (one.cpu_times() for one in psutil.Process().children(recursive=True))
    return ended.ru_utime + ended.ru_stime + sum(one.user + one.system for one in alive)


def _memory(process: psutil.Popen) -> int:
    try:
        return int(process.memory_info().rss)
    except psutil.Error:  # it has just ended
        return 0


@click.command()
@click.argument("sizes", type=click.IntRange(min=_BATCH), nargs=-1, required=True)
def main(sizes: tuple[int, ...]) -> None:
    for journals in sizes:
        with tempfile.TemporaryDirectory(prefix="kindhours-") as name:
            folder, file = Path(name), Path(name, "one.kindhours")
            keys.load_or_generate(folder)
            with temporary_mongo(cache="1", durable=False) as uri:
                fill(uri, journals)
                took = timed(folder, "backup", str(file), MONGO_URI=uri, AMQP_URI="amqp://")
            size = file.stat().st_size / 2**20
            click.echo(f"{journals:,} journals, {size:.0f} MiB: backup {took}")
            click.echo(f"{journals:,} journals: restore {timed(folder, 'restore', str(file))}")


if __name__ == "__main__":
    main()
