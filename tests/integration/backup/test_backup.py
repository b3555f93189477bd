"""A backup is a byte-exact snapshot of one moment, and restores only into empty databases.

``client`` is a MongoDB client whose service databases are empty, and ``office`` is the same client
with sample data. ``clear`` drops those databases. The snapshot history is the number of seconds for
which MongoDB can still read a past moment. A ``restore`` document in the ``format`` collection
marks an unfinished restore.
"""

import io
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from typing import Any, BinaryIO

import pytest

from deploy.backup import loader, snapshot
from deploy.backup.contents import DocumentBatch, read
from deploy.backup.encryption import Unreadable, decrypt_blocks
from deploy.backup.loader import NotEmpty, load, require_empty
from deploy.backup.snapshot import SnapshotExpired, open_snapshot
from deploy.backup.writer import DATABASES, open_atomic
from shared.storage import kernel
from shared.time.clock import system_clock
from tests.integration.backup.backup_helpers import (
    KEYS,
    Client,
    backup,
    ignore,
    restore,
    short_snapshot_history,
    window,
)
from tests.integration.backup.conftest import clear


def dump_databases(client: Client) -> dict[str, Any]:
    """Return each collection's options, indexes and raw documents."""
    dump = {}
    for name in DATABASES:
        for collection in client[name].list_collections():
            rows = client[name][collection["name"]]
            raw = b"".join(rows.find_raw_batches({}, sort=[("_id", 1)]))  # type: ignore[arg-type]
            dump[rows.full_name] = (collection["options"], rows.index_information(), raw)
    return dump


def test_a_restore_is_byte_for_byte_identical(office: Client) -> None:
    before, data = dump_databases(office), backup(office)
    clear(office)
    restore(office, data)
    after = dump_databases(office)
    assert after.pop("kindhours_volunteers.format")[2] == b""
    assert {
        name: contents for name, contents in after.items() if contents[2] or name in before
    } == before


@contextmanager
def concurrent_transfers(client: Client) -> Iterator[None]:
    """Keep moving minutes between two databases in transactions."""
    ended = threading.Event()

    def give(session: Any) -> None:
        for name, minutes in (("kindhours_hours", -1), ("kindhours_activities", 1)):
            change = {"$inc": {"minutes": minutes}}
            client[name]["sums"].update_one({"_id": 1}, change, session=session)

    def go_on() -> None:
        with client.start_session() as session:
            while not ended.is_set():
                session.with_transaction(give)

    for name in ("kindhours_hours", "kindhours_activities"):
        client[name]["sums"].insert_one({"_id": 1, "minutes": 0})
    give(None)  # even a backup that starts before the thread sees a transfer
    thread = threading.Thread(target=go_on)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def test_all_databases_are_captured_at_the_same_moment(office: Client) -> None:
    with concurrent_transfers(office):
        copies = [backup(office) for _ in range(5)]
    for data in copies:
        clear(office)
        restore(office, data)
        sums = [office[name]["sums"].find_one({"_id": 1}) for name in DATABASES]
        source_minutes, target_minutes = (total["minutes"] for total in sums if total)
        assert source_minutes == -target_minutes
        assert source_minutes > 0


@pytest.mark.slow
def test_a_backup_may_outlast_the_servers_snapshot_history(office: Client) -> None:
    with short_snapshot_history(office), concurrent_transfers(office):
        contents = [part.of for part in read_slowly(office)]
        assert window(office) == 4, "the setting is put back"
    assert "kindhours_volunteers.people" in contents


@pytest.mark.slow
def test_an_expired_snapshot_is_reported_with_advice(
    office: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def may_not(*_: object) -> None:
        raise snapshot.OperationFailure("not authorized", 13)

    monkeypatch.setattr(snapshot._HistoryWindow, "_set", may_not)
    with (
        short_snapshot_history(office),
        concurrent_transfers(office),
        pytest.raises(
            SnapshotExpired, match="--setParameter minSnapshotHistoryWindowInSeconds=7200"
        ),
    ):
        list(read_slowly(office))


def read_slowly(client: Client) -> Iterator[DocumentBatch]:
    """Yield the parts of a snapshot over several seconds."""
    with open_snapshot(client, DATABASES) as snapshot:
        for part in snapshot.parts():
            yield part
            time.sleep(1.2)


def test_a_restore_refuses_to_overwrite_existing_data(office: Client) -> None:
    data = backup(office)
    with pytest.raises(NotEmpty, match="not empty: it has 2 kindhours_volunteers") as refusal:
        restore(office, data)
    assert "--replace" in str(refusal.value)


def test_a_restore_is_refused_while_services_run(
    client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(loader, "_TIMEOUT_SECONDS", 0)
    kernel.record_heartbeat(client["kindhours_hours"], "hours.worker", {})
    with pytest.raises(NotEmpty, match=r"still running \(hours.worker\)"):
        require_empty(client)
    old = {"$set": {"at": system_clock() - timedelta(days=365)}}
    client["kindhours_hours"][kernel.HEARTBEATS].update_one({"_id": "hours.worker"}, old)
    require_empty(client)


def test_an_interrupted_restore_can_be_repeated(office: Client) -> None:
    before, data = dump_databases(office), backup(office)
    clear(office)
    with pytest.raises(Unreadable, match="truncated"):
        restore(office, data[:-10])
    assert office["kindhours_hours"]["format"].find_one("restore"), "nobody may serve"
    assert office["kindhours_hours"]["words"].find_one()
    restore(office, data)
    assert not office["kindhours_hours"]["format"].find_one("restore")
    assert before.items() <= dump_databases(office).items()


def test_services_stay_blocked_if_a_restore_stops_before_revoking_keys(office: Client) -> None:
    def stop() -> None:
        raise KeyboardInterrupt

    data = backup(office)
    clear(office)
    with pytest.raises(KeyboardInterrupt):
        load(office, *read(decrypt_blocks(io.BytesIO(data), KEYS)), ignore, stop)
    assert office["kindhours_volunteers"]["format"].find_one("restore")
    restore(office, data)


def raise_interrupt(out: BinaryIO) -> None:
    out.write(b"half")
    raise KeyboardInterrupt


def test_the_backup_file_appears_only_when_complete(tmp_path: Path) -> None:
    target = tmp_path / "night.kindhours"
    with pytest.raises(KeyboardInterrupt), open_atomic(target) as out:
        raise_interrupt(out)
    assert list(tmp_path.iterdir()) == []
    with open_atomic(target) as out:
        out.write(b"whole")
        assert not target.exists()
    assert [path.name for path in tmp_path.iterdir()] == ["night.kindhours"]
    with pytest.raises(FileExistsError, match="already exists"), open_atomic(target):
        pass
    assert target.read_bytes() == b"whole"
