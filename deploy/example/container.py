"""Run the services and the example beside the servers of ``deploy/docker/example.yml``."""

import os
import signal
import sys
import threading
from typing import Any

import click
from pymongo import MongoClient
from pymongo.errors import PyMongoError
from rich.console import Console

from deploy.county.client import RequestFailed
from deploy.county.waiting import WaitTimeout
from deploy.data_folder.removal import HoldsRecords, drop_databases
from deploy.declare import delete_queues
from deploy.example import manifest_file
from deploy.example.lifecycle import ExampleLifecycle
from deploy.example.real_use import RealUse
from deploy.local import network, service_checks
from deploy.local.banner import print_banner
from deploy.local.discovery import STATE
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.processes import StartFailed
from deploy.local.progress import throttle
from deploy.local.run_file import RunFile
from deploy.local.stack import Stack
from shared.contracts.catalogue import SERVICES

PORTS = {"nginx": 8080, "mongod": 27017, "amqp": 5672}
PORTS |= {f"{name}.web": 8001 + index for index, name in enumerate(SERVICES)}
_COMPOSE = "docker compose -f deploy/docker/example.yml"
_MONGO = f"127.0.0.1:{PORTS['mongod']}"
# Databases are dropped here, so no setting chooses the server, and only this replica set will do.
_REPLICA_SET = "kindhours-example"
_MONGO_URI = f"mongodb://{_MONGO}/?replicaSet={_REPLICA_SET}"
_AMQP_URI = f"amqp://guest:guest@127.0.0.1:{PORTS['amqp']}//"
_LOG_SECONDS = 4
_HOLDS_RECORDS = (
    "The example was not made, because the database holds records: {}. "
    f"To start afresh: `{_COMPOSE} down -v`"
)


class _ContainerStack(Stack):
    """A stack whose nginx runs in another container, and so expects fixed ports."""

    def _choose_ports(self) -> None:
        self.run = RunFile(dict(PORTS), f"http://{network.LOOPBACK}:{PORTS['nginx']}")

    def _start_proxies(self) -> None:
        """Leave nginx to Compose."""


def _initiate_replica_set() -> None:
    with MongoClient[Any](_MONGO, directConnection=True, timeoutMS=120_000) as client:
        if not client.local.system.replset.find_one():
            members = [{"_id": 0, "host": _MONGO}]
            client.admin.command("replSetInitiate", {"_id": _REPLICA_SET, "members": members})


def _discard_unfinished_example() -> None:
    with MongoClient[Any](_MONGO_URI) as client:
        try:
            drop_databases(client)
        except HoldsRecords as error:
            raise click.ClickException(_HOLDS_RECORDS.format(error)) from None
    delete_queues(_AMQP_URI)


def _serve(console: Console) -> None:
    manifest = manifest_file.read(STATE)
    is_new = not (manifest and manifest.made)
    example = ExampleLifecycle(STATE, wanted=is_new)
    console.print("Wait for the address and accounts. The first start takes a few minutes.")
    _initiate_replica_set()
    if is_new:
        _discard_unfinished_example()
    with _ContainerStack(
        STATE,
        mongo_uri=_MONGO_URI,
        amqp_uri=_AMQP_URI,
        network=network.read(os.environ),
        on_status=console.print,
        prepare=example.prepare,
    ) as stack:
        example.reconcile(stack)
        accounts = ensure_initial_accounts(stack)
        example.complete(stack, accounts, throttle(console.print, _LOG_SECONDS))
        accounts = example.list_accounts(stack, accounts)
        hints = dict(example.try_first() or {})
        hints.pop("volunteer", None)  # it suggests the tour, which is off here
        remove = f"{_COMPOSE} down -v"
        trial = RealUse(stack, [account.name for account in accounts])
        trial.begin()
        print_banner(console, stack.public_url, accounts, hints, remove_command=remove)
        service_checks.record_until(threading.Event(), _MONGO_URI, trial.check)  # until a signal


def main() -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        _serve(Console(highlight=False))
    except KeyboardInterrupt:
        return
    except click.ClickException as error:
        sys.exit(error.message)
    except (StartFailed, RequestFailed, WaitTimeout, PyMongoError, OSError) as error:
        sys.exit(f"The example did not start: {error}\nRun it again, or read `{_COMPOSE} logs`.")


if __name__ == "__main__":
    main()
