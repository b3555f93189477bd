"""Store the uses that a complete run recorded, in var/test-record."""

import base64
import json
import zlib
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, field
from functools import cached_property

from tests.selection.uses import ROOT

FOLDER = ROOT / "var" / "test-record"
_FILE = FOLDER / "record.json"
_FORMAT = 1


@dataclass
class Part:
    """One process's share of a run. Each set of uses is a compressed mask over ``uses``.

    uses      the number of each use's bit
    tests     the uses of each test, by pytest's node ID
    scopes    the uses of each scope
    unprobed  the modules that were imported without probes
    """

    uses: dict[str, int] = field(default_factory=dict)
    tests: dict[str, str] = field(default_factory=dict)
    scopes: dict[str, str] = field(default_factory=dict)
    unprobed: list[str] = field(default_factory=list)

    def encode(self, names: Iterable[str]) -> str:
        bits = [self.uses.setdefault(name, len(self.uses)) for name in names]
        mask = bytearray(len(self.uses) // 8 + 1)
        for bit in bits:
            mask[bit >> 3] |= 1 << (bit & 7)
        return base64.b64encode(zlib.compress(mask, 1)).decode()

    def find(self, masks: dict[str, str], names: Iterable[str]) -> Iterator[str]:
        """Yield the keys of ``masks`` that have any of the named uses."""
        if wanted := sum({1 << self.uses[name] for name in names if name in self.uses}):
            for key, mask in masks.items():
                if wanted & int.from_bytes(zlib.decompress(base64.b64decode(mask)), "little"):
                    yield key


@dataclass
class Record:
    """A complete run of the quick suite.

    tree     the snapshot of the source on which it ran
    seconds  the duration of each test
    failed   the tests that failed, and the files that could not be collected
    """

    tree: str
    recorded_at: str
    seconds: dict[str, float]
    failed: list[str]
    parts: list[Part]

    @cached_property
    def uses(self) -> set[str]:
        return {use for part in self.parts for use in part.uses}

    @cached_property
    def unprobed(self) -> set[str]:
        return {path for part in self.parts for path in part.unprobed}

    def tests_with(self, uses: set[str]) -> set[str]:
        return {test for part in self.parts for test in part.find(part.tests, uses)}

    def scopes_with(self, uses: set[str]) -> set[str]:
        return {scope for part in self.parts for scope in part.find(part.scopes, uses)}


def save(record: Record) -> None:
    FOLDER.mkdir(parents=True, exist_ok=True)
    fresh = _FILE.with_suffix(".new")
    fresh.write_text(json.dumps({"format": _FORMAT, **asdict(record)}))
    fresh.replace(_FILE)


def load() -> Record | None:
    """Return the record, or None if there is none that this version can read."""
    try:
        fields = json.loads(_FILE.read_text())
        if fields.pop("format") != _FORMAT:
            return None
        return Record(**fields | {"parts": [Part(**part) for part in fields["parts"]]})
    except (OSError, ValueError, KeyError, TypeError):
        return None
