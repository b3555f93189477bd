"""Ids stay unique across forked processes."""

import os
import threading
import time

from bson import objectid

from shared.ids import new_id

_THREADS = 4


def test_concurrent_threads_of_forked_processes_create_no_duplicate_id(monkeypatch):
    """Characters 8 to 17 of an id are random per process: its threads must agree on them."""

    def slow() -> bytes:
        time.sleep(0.05)  # long enough for the other threads to ask meanwhile
        return os.urandom(5)

    monkeypatch.setattr(objectid, "_random_bytes", slow)
    families = [_ids_of_a_fork(), _ids_of_a_fork(), {new_id()}]

    assert [len(ids) for ids in families] == [_THREADS, _THREADS, 1]
    makers = [{identifier[8:18] for identifier in ids} for ids in families]
    assert [len(makers[0]), len(makers[1]), len(set.union(*makers))] == [1, 1, 3]


def _ids_of_a_fork() -> set[str]:
    """Return the ids that the threads of a forked process create."""
    reader, writer = os.pipe()
    if child := os.fork():
        os.close(writer)
        with os.fdopen(reader) as pipe:
            ids = set(pipe.read().split())
        os.waitpid(child, 0)
        return ids
    try:
        draw = [
            threading.Thread(target=lambda: os.write(writer, f"{new_id()}\n".encode()))
            for _ in range(_THREADS)
        ]
        for thread in draw:
            thread.start()
        for thread in draw:
            thread.join()
    finally:
        os._exit(0)
