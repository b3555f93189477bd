"""Run programs, report progress and cache downloads for the container test."""

import hashlib
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from deploy.local.programs import user_cache

CACHE = user_cache() / "containers"


class CommandFailed(RuntimeError):
    """Raised with the end of a failed program's output."""


def report(text: str) -> None:
    print(f"{time.strftime('%X')} compose-test: {text}", flush=True)


def run(*command: str | Path, **options: Any) -> str:
    """Return the command's output. Raises CommandFailed."""
    options.setdefault("stdin", subprocess.DEVNULL)
    result = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    if result.returncode:
        words = " ".join(map(str, command))
        raise CommandFailed(f"{words}\n{result.stdout[-4000:]}{result.stderr[-4000:]}")
    return str(result.stdout).strip()


def cached(name: str, recipe: object, fill: Callable[[Path], object]) -> Path:
    """Return a folder of the cache, filling it anew if ``recipe`` has changed."""
    folder, stamp = CACHE / name, CACHE / f"{name}.recipe"
    digest = hashlib.sha256(repr(recipe).encode()).hexdigest()
    if not (folder.exists() and stamp.exists() and stamp.read_text() == digest):
        report(f"preparing {folder}")
        stamp.unlink(missing_ok=True)
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        fill(folder)
        stamp.write_text(digest)
    return folder
