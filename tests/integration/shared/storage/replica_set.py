"""A real MongoDB replica set of three, whose replication can be paused."""

import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from pymongo import MongoClient

from deploy.local import mongo, ports


class Members:
    """The replica set at ``uri``. Its first member is the primary."""

    def __init__(self, numbers: list[int]) -> None:
        self._ports = numbers
        hosts = ",".join(f"127.0.0.1:{port}" for port in numbers)
        self.uri = f"mongodb://{hosts}/?replicaSet={mongo.REPLICA_SET}"

    def initiate(self) -> None:
        """Form the replica set, and wait until all members have caught up."""
        members = [
            {"_id": place, "host": f"127.0.0.1:{port}", "priority": 0 if place else 1}
            for place, port in enumerate(self._ports)
        ]
        with self.alone(0) as first:
            first.admin.command("replSetInitiate", {"_id": mongo.REPLICA_SET, "members": members})
        with MongoClient[Any](self.uri, w=3) as client:
            client["test"]["start"].insert_one({})

    def alone(self, place: int) -> MongoClient[Any]:
        """Connect directly to one member, with writes that wait for no other."""
        return MongoClient("127.0.0.1", self._ports[place], directConnection=True, w=1)

    @contextmanager
    def cut_off(self) -> Iterator[MongoClient[Any]]:
        """Yield the primary with replication paused, so a failover would undo its writes."""
        self._copying("alwaysOn")
        try:
            with self.alone(0) as primary:
                yield primary
        finally:
            self._copying("off")

    def _copying(self, stopped: str) -> None:
        for place in (1, 2):
            with self.alone(place) as member:
                member.admin.command("configureFailPoint", "stopReplProducer", mode=stopped)


@contextmanager
def three_members() -> Iterator[Members]:
    """Start the replica set, and delete it with its data afterwards."""
    with tempfile.TemporaryDirectory(prefix="kindhours-") as name, ExitStack() as ending:
        numbers = [ports.free_port() for _ in range(3)]
        ending.callback(ports.release, numbers)
        for port in numbers:
            folder = Path(name) / str(port)
            server = mongo.process(folder, folder / "mongod.log", port)
            server.command = [*server.command, "--setParameter", "enableTestCommands=1"]
            server.start()
            ending.callback(server.end)
        members = Members(numbers)
        for place in range(3):
            with members.alone(place) as member:
                member.admin.command("ping")  # waits for it
        members.initiate()
        yield members
