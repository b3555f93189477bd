"""Read and write ``example.json``, the manifest of an installation's example data."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

from deploy.local.keys import write_private

_NAME = "example.json"


@dataclass(frozen=True, slots=True)
class ExampleManifest:
    """The state of the example.

    made      whether creation finished; visitors are let in only after that
    on_until  end of the shift that was in progress at creation, ISO 8601
    ids       the example's record IDs by collection; "printed" lists the initial accounts,
              and "cadre" the cadre's, unless an earlier release made the example
    language  of the stored content: "zh", or from an earlier release "en" or unknown
    """

    made: bool = False
    on_until: str = ""
    ids: Mapping[str, Sequence[str]] = field(default_factory=dict)
    language: str = ""


def read(folder: Path) -> ExampleManifest | None:
    """Return the manifest, or None if the installation has no example."""
    path = folder / _NAME
    return ExampleManifest(**json.loads(path.read_text())) if path.exists() else None


def write(folder: Path, manifest: ExampleManifest) -> None:
    """Write the manifest atomically."""
    write_private(folder / _NAME, json.dumps(asdict(manifest)))


def remove(folder: Path) -> None:
    (folder / _NAME).unlink(missing_ok=True)
