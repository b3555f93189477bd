"""Count MongoDB commands, a measure that does not depend on the machine's load."""

from collections.abc import Iterator
from contextlib import contextmanager

from pymongo import MongoClient
from pymongo.monitoring import (
    CommandFailedEvent,
    CommandListener,
    CommandStartedEvent,
    CommandSucceededEvent,
)

from shared.storage.mongo import Db, Document


class Commands(CommandListener):
    """Records the names of the commands sent, in order."""

    def __init__(self) -> None:
        self.names: list[str] = []

    def started(self, event: CommandStartedEvent) -> None:
        self.names.append(event.command_name)

    def succeeded(self, event: CommandSucceededEvent) -> None:
        pass

    def failed(self, event: CommandFailedEvent) -> None:
        pass


@contextmanager
def record_commands(mongo_uri: str, database: str) -> Iterator[tuple[Db, Commands]]:
    """Yield a database on a connection of its own, whose commands are recorded."""
    commands = Commands()
    with MongoClient[Document](
        mongo_uri, tz_aware=True, w="majority", event_listeners=[commands]
    ) as client:
        yield client[database], commands
