"""A release uses its bundle's bytecode, except for files that have changed."""

import marshal
import os
import shutil
import sys
from importlib.util import cache_from_source
from pathlib import Path

from deploy.bundle import bytecode

_HEADER_BYTES = 16
_PACKED_AT = 1_700_000_000


def write(source, word, modified_at):
    source.write_text(f"WORD = {word!r}")
    os.utime(source, (modified_at, modified_at))


def constants_compiled_from(source):
    compiled = Path(cache_from_source(source)).read_bytes()
    return marshal.loads(compiled[_HEADER_BYTES:]).co_consts  # noqa: S302 - written by this test


def test_only_changed_files_are_compiled_again(tmp_path):
    bundle = tmp_path / "bundle"
    (bundle / ".venv/bin").mkdir(parents=True)
    (bundle / ".venv/bin/python").symlink_to(sys.executable)
    (bundle / "shared").mkdir()
    for name in ("kept.py", "changed.py"):
        write(bundle / "shared" / name, "packed", _PACKED_AT)
    release = shutil.copytree(bundle, tmp_path / "release", symlinks=True)
    bytecode.pack(bundle)

    changed = release / "shared/changed.py"
    write(changed, "rewritten", _PACKED_AT + 60)
    # With its time as before, only a second compilation would notice this text.
    kept = release / "shared/kept.py"
    write(kept, "unread", _PACKED_AT)
    bytecode.install(bundle, release)

    assert "rewritten" in constants_compiled_from(changed)
    assert "packed" in constants_compiled_from(kept)
