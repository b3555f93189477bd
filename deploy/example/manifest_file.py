"""Read and write ``example.json``, the manifest of an installation's example data."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import UTC, datetime
from pathlib import Path

from deploy.local.keys import write_private

NAME = "example.json"


@dataclass(frozen=True, slots=True)
class ExampleManifest:
    """The state of the example.

    made         whether creation finished; visitors are let in only after that
    on_until     end of the shift that was in progress at creation, ISO 8601
    ids          the example's record IDs by collection; "printed" lists the initial accounts,
                 and "cadre" the cadre's, if the example has one
    language     of the stored content: "zh", "en" or unknown
    finished_at  when visitors were let in, ISO 8601; anything later is theirs
    """

    made: bool = False
    on_until: str = ""
    ids: Mapping[str, Sequence[str]] = field(default_factory=dict)
    language: str = ""
    finished_at: str = ""

    @property
    def people(self) -> list[str]:
        """The IDs of all made-up people."""
        return [*self.ids.get("people", ()), *self.ids.get("printed", ())]


def read(folder: Path) -> ExampleManifest | None:
    """Return the manifest, or None if the installation has no example."""
    path = folder / NAME
    if not path.exists():
        return None
    stored = json.loads(path.read_text())
    # Up to 0.8 the time was not stored, but the file was last written at that moment.
    stored.setdefault("finished_at", datetime.fromtimestamp(path.stat().st_mtime, UTC).isoformat())
    return ExampleManifest(**stored)


def write(folder: Path, manifest: ExampleManifest) -> None:
    """Write the manifest atomically."""
    write_private(folder / NAME, json.dumps(asdict(manifest)))


def remove(folder: Path) -> None:
    (folder / NAME).unlink(missing_ok=True)
