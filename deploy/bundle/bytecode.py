"""Compile a release's source, which the service's user cannot do.

Compiling would be half of an installation's work, so a bundle carries the bytecode. It lies in one
archive, where running the bundle's own commands cannot change it and so fail its checksums.
"""

import subprocess
from collections.abc import Sequence
from pathlib import Path
from zipfile import ZipFile

ARCHIVE = "bytecode.zip"
_SOURCE = ("shared", "services", "deploy")
_LIBRARY = ".venv/lib/python3.??"
# Parts of packages that Kindhours hardly imports, and more than half of the text to compile.
_NOT_COMPILED = (
    r"/lib/python3\.\d+/(.*/)?(tests?|SelfTest|idlelib|lib2to3|tkinter|turtledemo|pydoc_data"
    r"|phonenumbers/(geo|carrier)data|pygments/lexers|numpy/(f2py|distutils|testing))/"
)


def pack(bundle: Path) -> None:
    """Compile with the bundle's Python, and write the archive into ``bundle``."""
    # Not the standard library, of which an upgrade may download a later patch.
    folders = [*_SOURCE, f"{_LIBRARY}/site-packages"]
    _compile(bundle, folders)
    with ZipFile(bundle / ARCHIVE, "w") as archive:
        for folder in folders:
            for file in bundle.glob(f"{folder}/**/__pycache__/*.pyc"):
                archive.writestr(str(file.relative_to(bundle)), file.read_bytes())


def install(source: Path, release: Path) -> None:
    """Unpack the archive of ``source``, if it has one, and compile whatever that does not cover.

    A file whose modification time differs from the packed one's is compiled, as after ``cp -r``.
    """
    if (source / ARCHIVE).exists():
        with ZipFile(source / ARCHIVE) as archive:
            archive.extractall(release)
    _compile(release, [*_SOURCE, _LIBRARY])


def _compile(root: Path, patterns: Sequence[str]) -> None:
    folders = [folder.relative_to(root) for pattern in patterns for folder in root.glob(pattern)]
    command: list[str | Path] = [root / ".venv/bin/python", "-m", "compileall", "-qq", "-j0"]
    command += ["-x", _NOT_COMPILED, *folders]
    # Some packages include files that are not meant to compile.
    subprocess.run(command, cwd=root, check=False, capture_output=True)
