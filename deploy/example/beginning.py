"""Whether a start of the local run begins with the example, and that it is whole or not there."""

import os
import shutil
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

from deploy.example import county, kept, note, tour
from deploy.example.language import Language, choose_language, translate
from deploy.example.note import Note
from deploy.local.show import SignIn
from deploy.local.stack import Stack

if TYPE_CHECKING:
    from deploy.example.making import Making

_SERVERS = ("mongo", "rabbitmq")  # their folders


class Beginning:
    """The example is made in a new installation only, and only where it is ``wanted``.

    What was cut off before anybody was told the address is thrown away, and begun again. So is an
    example that was removed; what is kept of it comes back.
    """

    def __init__(self, folder: Path, *, wanted: bool, language: Language | None = None) -> None:
        self._language = language or choose_language(os.environ)
        self._folder, self._wanted = folder, wanted
        self._making: Making | None = None

    def prepare(self) -> Mapping[str, str]:
        """Before anything runs: settings with which the services begin in the past, if they do."""
        known, removed = note.read(self._folder), kept.waits(self._folder)
        if removed or (known and not known.made):
            for folder in (self._folder / name for name in _SERVERS):
                if folder.exists():
                    shutil.rmtree(folder)
            tour.disable(self._folder)
            if not removed:
                note.remove(self._folder)
        if removed or not self._wanted or (self._folder / _SERVERS[0]).exists():
            return tour.settings(self._folder) if known and known.made and not removed else {}
        from deploy.example.making import Making  # a later start does without its 10 MB

        note.write(self._folder, Note())
        clock_file = self._folder / "clock.json"
        self._making = Making(clock_file, self._language)
        return {"KINDHOURS_CLOCK_FILE": str(clock_file), **tour.settings(self._folder)}

    def bring_back(self, stack: Stack) -> None:
        """Where the example was removed: what stays, before anybody else is there."""
        if not kept.waits(self._folder):
            return
        from deploy.example.staying import bring_back
        from deploy.verify.reading import open_databases

        databases = open_databases(stack.run.mongo_uri)
        with databases.hours.client:
            bring_back(databases, kept.read(self._folder))
        note.remove(self._folder)
        kept.forget(self._folder)

    def complete(self, stack: Stack, first: Sequence[SignIn], tell: Callable[[str], None]) -> None:
        """Make the example, if this start has to. Raises Unanswered or NeverCame."""
        if self._making is None:
            return
        stack.tell("making an example: a small county and its last three months")
        note.write(self._folder, self._making.play(stack, first, tell))
        tour.enable(stack, first)

    def try_first(self) -> Mapping[str, str] | None:
        """What to try first, by role, as long as it can be; None where there is no example."""
        known = note.read(self._folder)
        if known is None:
            return None
        on = datetime.now(UTC) < datetime.fromisoformat(known.on_until)
        return translate(county.TRY_FIRST, self._language) if on else {}
