"""End an upgrade by ``kindhours run``: wait for its events, and report any dead letters.

It runs as a process of its own, so that Kindhours serves meanwhile and the supervisor stays small.
"""

import click
from amqp.exceptions import AMQPError
from kombu.exceptions import OperationalError
from pymongo.errors import PyMongoError

from deploy.backup.post_restore import QueuesStalled, wait_until_drained
from deploy.local.discovery import get_endpoints
from deploy.signals import interruptible
from deploy.verify.readers import Databases, open_databases
from shared.messaging import dead_letters
from shared.messaging.dead_letter_reader import BeingRead

_PATIENCE_SECONDS = 600
_UNCHECKED = "The upgrade could not be checked for dead letters: run `kindhours verify`."
_FAILURES = (QueuesStalled, BeingRead, OSError, AMQPError, OperationalError, PyMongoError)


def check_dead_letters(databases: Databases, amqp_uri: str) -> list[str]:
    """Return the lines for the operator. An event can fail until the queues are empty."""
    try:
        wait_until_drained(databases, amqp_uri, _PATIENCE_SECONDS, lambda *_: None)
        counts = dead_letters.count_all(databases.of, amqp_uri)
    except _FAILURES:
        return [_UNCHECKED]
    if not counts:
        return ["The upgrade's events are processed, and there are no dead letters."]
    return [
        "After the upgrade, these handlers have dead letters, which are events that failed:",
        *(f"{count:>8}  {handler}" for handler, count in counts.items()),
        "Read them with `kindhours dead-letters read HANDLER`, and see docs/operate/daily.md.",
    ]


def main() -> None:
    endpoints = get_endpoints()
    with interruptible(_UNCHECKED):  # unwinding releases the dead letters' lease
        lines = check_dead_letters(open_databases(endpoints.mongo_uri), endpoints.amqp_uri)
    click.echo("\n".join(lines))


if __name__ == "__main__":
    main()
