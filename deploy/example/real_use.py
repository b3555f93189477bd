"""Protect the real people who are entered in a trial: back them up, and close the guided tour."""

import os
from collections.abc import Collection
from contextlib import suppress

import pymongo
from pymongo.errors import PyMongoError

from deploy.backup import set_aside
from deploy.data_folder.contents import Client
from deploy.example import manifest_file, own_work, tour
from deploy.local.stack import Stack
from shared.health import store
from shared.health.checks import SET_ASIDE, TIMEOUT_SECONDS
from shared.storage.client import PrimaryClient
from shared.time.clock import system_clock

_TOUR_CLOSED = "The guided tour is off, because people or confidential records were added here."
_BACKED_UP = "Records of your own are in this trial, so it now gets nightly backups."


class RealUse:
    """The supervisor's watch over a trial, whose initial accounts have these names."""

    def __init__(self, stack: Stack, trial_names: Collection[str]) -> None:
        self._stack = stack
        self._trial_names = trial_names
        self._manifest = None if os.environ.get("MONGO_URI") else manifest_file.read(stack.folder)
        self._is_backed_up = False

    def begin(self) -> None:
        """Call at a start. A registration closes the tour only then, so as not to interrupt it."""
        with PrimaryClient(self._stack.run.mongo_uri, appname="run") as client:
            if tour.is_enabled(self._stack.folder) and self._has_real_people(client):
                self._close_tour()
            self.check(client)

    def check(self, client: Client) -> None:
        """Call repeatedly. It also finds the confidential records that an import's job wrote."""
        with suppress(PyMongoError), pymongo.timeout(TIMEOUT_SECONDS):
            if not self._is_backed_up and self._has_real_people(client):
                self._stack.start_watcher("deploy.backup.trial_schedule")
                self._is_backed_up = True
                self._stack.on_status(_BACKED_UP)
            has_tour = self._is_backed_up and tour.is_enabled(self._stack.folder)
            if has_tour and own_work.has_own_cases(client, self._manifest):
                self._close_tour()
            self._check_set_aside(client)

    def _check_set_aside(self, client: Client) -> None:
        database = client[f"kindhours_{store.SERVICE}"]
        now = system_clock()
        if fault := set_aside.check(self._stack.folder, now):
            store.record(database, fault, now, valid_for=None)
        else:
            store.forget(database, SET_ASIDE)

    def _close_tour(self) -> None:
        tour.disable(self._stack.folder)
        self._stack.on_status(_TOUR_CLOSED)

    def _has_real_people(self, client: Client) -> bool:
        return own_work.has_real_people(client, self._manifest, self._trial_names)
