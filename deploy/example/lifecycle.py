"""Decide at start-up whether to create, keep or discard the example data."""

import os
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

from deploy.data_folder import contents
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example import cadre, county, leftovers, manifest_file, saved_records, tour
from deploy.example.language import CATALOGUE, STORED_IN, Language, choose_language, translate
from deploy.example.manifest_file import ExampleManifest
from deploy.local import mongo
from deploy.local.banner import SignIn
from deploy.local.stack import Stack
from shared import baseline
from shared.storage.client import PrimaryClient

if TYPE_CHECKING:
    from deploy.example.builder import ExampleBuilder

CLOCK_FILE = "clock.json"
LATE_WORKERS = ("notifications",)
"""The workers that the builder keeps stopped from its first step until the history is over."""


class ExampleLifecycle:
    """Start-up hooks that create the example in a new installation, if ``wanted``.

    A partly created example is discarded and created again. After ``example remove``, the databases
    are set aside and the user's own records restored. ``at`` is the present of a simulation.
    """

    def __init__(
        self,
        folder: Path,
        *,
        wanted: bool,
        language: Language | None = None,
        at: datetime | None = None,
    ) -> None:
        self._language = language or choose_language(os.environ)
        self._folder = folder
        self._wanted = wanted
        self._at = at
        self._builder: ExampleBuilder | None = None

    @property
    def is_pending(self) -> bool:
        """Whether ``prepare`` has found that this start creates the example."""
        return self._builder is not None

    def prepare(self) -> Mapping[str, str]:
        """Discard obsolete data before the servers start; return the example's settings."""
        if self._at:
            RehearsalClock(self._folder / CLOCK_FILE, self._at)
        if os.environ.get("MONGO_URI"):  # this folder's example is not in those databases
            return {}
        leftovers.clear_obsolete_example(self._folder)
        if saved_records.is_pending(self._folder):
            return {}
        if not self._wanted or contents.has_databases(self._folder):
            manifest = manifest_file.read(self._folder)
            return self._settings(manifest.language) if manifest else {}
        from deploy.example.builder import ExampleBuilder  # lazy: saves 10 MB on later starts

        manifest_file.write(self._folder, ExampleManifest())
        clock_file = self._folder / CLOCK_FILE
        self._builder = ExampleBuilder(clock_file, self._language, self._at)
        # Once the example has caught up, the file stands for the machine's clock.
        guarded = {} if self._at else {"KINDHOURS_GUARD_CLOCK_FILE": "yes"}
        return {
            "KINDHOURS_CLOCK_FILE": str(clock_file),
            **guarded,
            **baseline.OFF,
            **self._settings(STORED_IN),
        }

    def _settings(self, stored_in: str) -> dict[str, str]:
        return {
            "KINDHOURS_IS_EXAMPLE": "yes",
            "KINDHOURS_EXAMPLE_TEXTS": str(CATALOGUE),
            "KINDHOURS_EXAMPLE_STORED_IN": stored_in,
            **tour.settings(self._folder),
        }

    def show_servers_started(self) -> None:
        """Advance the progress page, if there is one, once MongoDB is ready."""
        if self._builder:
            self._builder.page.show(0, 0.4)

    def reconcile(self, stack: Stack) -> None:
        """Make the started databases ready for the initial accounts.

        After the example's removal, that restores the user's records.
        """
        if os.environ.get("MONGO_URI"):
            return
        if saved_records.is_pending(self._folder):
            self._restore_user_records(stack)
        with PrimaryClient(stack.run.mongo_uri, appname="run") as client:
            if self._builder is None:
                contents.record_opening(client)
            else:
                contents.record_example_begun(client)
            is_replaced = leftovers.forget_replaced_example(self._folder, client)
        if is_replaced:
            stack.change_settings({"KINDHOURS_IS_EXAMPLE": "no", "KINDHOURS_EXAMPLE_TEXTS": ""})

    def _restore_user_records(self, stack: Stack) -> None:
        from deploy.example.user_records import restore_user_records
        from deploy.verify.readers import open_databases

        databases = open_databases(stack.run.mongo_uri)
        with databases.hours.client:
            restore_user_records(databases, saved_records.read(self._folder))
        manifest_file.remove(self._folder)
        saved_records.delete(self._folder)

    def complete(
        self, stack: Stack, accounts: Sequence[SignIn], on_progress: Callable[[str], None]
    ) -> None:
        """Create the example if this start needs it. Raises RequestFailed or WaitTimeout."""
        if self._builder is None:
            return
        stack.on_status("creating example data: a small county and its history")
        with mongo.without_journal_waits(stack.run.mongo_uri):  # an unfinished example is discarded
            manifest = self._builder.build(stack, accounts, on_progress)
        with PrimaryClient(stack.run.mongo_uri, appname="run") as client:
            contents.record_opening(client)
        tour.enable(stack, _with_cadre(stack, accounts, manifest))
        manifest_file.write(self._folder, manifest)
        if postponed := {name: os.environ[name] for name in baseline.OFF if os.environ.get(name)}:
            stack.change_settings(postponed)

    def list_accounts(self, stack: Stack, initial: Sequence[SignIn]) -> list[SignIn]:
        """Return the accounts to print: the initial ones, and the cadre if the example has one."""
        manifest = manifest_file.read(self._folder)
        return _with_cadre(stack, initial, manifest) if initial and manifest else [*initial]

    def try_first(self) -> Mapping[str, str] | None:
        """Return suggestions by role until the example's current shift ends; None if no example."""
        manifest = manifest_file.read(self._folder)
        if manifest is None or not manifest.made:
            return None
        is_shift_running = (self._at or datetime.now(UTC)) < datetime.fromisoformat(
            manifest.on_until
        )
        hints = county.SUGGESTIONS if is_shift_running else {}
        return {
            role: translate(hint, self._language)
            for role, hint in hints.items()
            if (role != cadre.ROLE or role in manifest.ids)
            and (role != "volunteer" or tour.is_enabled(self._folder))  # it suggests the tour
        }


def _with_cadre(stack: Stack, initial: Sequence[SignIn], manifest: ExampleManifest) -> list[SignIn]:
    sign_in = cadre.find_sign_in(stack, manifest)
    return [*initial, sign_in] if sign_in else [*initial]
