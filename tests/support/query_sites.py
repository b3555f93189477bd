"""A pytest plugin that counts the MongoDB commands of a test run by call site.

``make test ALL=yes QUERY_SITES=var/queries`` writes a file for each process into that folder, and
``python -m tests.support.query_sites var/queries`` adds them up. Commands of the processes
that a test starts are not counted.
"""

import json
import os
import sys
from collections import Counter
from pathlib import Path

from pymongo import monitoring

_ROOT = f"{Path.cwd()}/"
_SOURCES = tuple(_ROOT + name for name in ("shared/", "services/", "deploy/", "tests/"))
_CACHE_MODULES = ("cached_collections.py", "watched_collections.py", "read_cache.py")
_FRAMES = 4
_ROWS_SHOWN = 60
_FOLDER = os.environ.get("QUERY_SITES", "")
_counts: Counter[str] = Counter()


class _SiteCounter(monitoring.CommandListener):
    def started(self, event):
        target = event.command[event.command_name]
        collection = target if isinstance(target, str) else ""
        _counts["\t".join([f"{event.command_name} {collection}", *_list_callers()])] += 1

    def succeeded(self, event):
        pass

    def failed(self, event):
        pass


def _list_callers() -> list[str]:
    """Return the project's innermost functions on the stack."""
    callers = []
    frame = sys._getframe(2)
    while frame and len(callers) < _FRAMES:
        code = frame.f_code
        if code.co_filename.startswith(_SOURCES) and not code.co_filename.endswith(_CACHE_MODULES):
            callers.append(f"{code.co_filename.removeprefix(_ROOT)}:{code.co_name}")
        frame = frame.f_back
    return callers


def pytest_configure() -> None:
    if _FOLDER:
        monitoring.register(_SiteCounter())


def pytest_sessionfinish() -> None:
    if _FOLDER:
        Path(_FOLDER).mkdir(parents=True, exist_ok=True)
        name = os.environ.get("PYTEST_XDIST_WORKER", "main")
        Path(_FOLDER, f"{name}.json").write_text(json.dumps(_counts), encoding="utf-8")


def summarise(folder: Path, depth: int) -> str:
    """Return the total and the commonest sites, each with ``depth`` of its callers."""
    sites: Counter[str] = Counter()
    for file in folder.glob("*.json"):
        for site, count in json.loads(file.read_text(encoding="utf-8")).items():
            sites[" < ".join(site.split("\t")[: depth + 1])] += count
    lines = [f"{count:9,}  {site}\n" for site, count in sites.most_common(_ROWS_SHOWN)]
    return f"{sites.total():9,}  commands\n" + "".join(lines)


if __name__ == "__main__":
    sys.stdout.write(summarise(Path(sys.argv[1]), int(sys.argv[2]) if sys.argv[2:] else 2))
