"""Generate the AsyncAPI document, or check that it is up to date.

python -m deploy.documents            writes docs/api/asyncapi.json
python -m deploy.documents --check    exits with 1 if it is out of date
"""

import json
import sys
from pathlib import Path

from deploy.documents.asyncapi import asyncapi

DOCS = Path(__file__).resolve().parents[2] / "docs" / "api"


def documents() -> dict[Path, str]:
    """Return the generated text of each file."""
    return {
        DOCS / "asyncapi.json": json.dumps(asyncapi(), ensure_ascii=False, indent=2) + "\n",
    }


def out_of_date() -> list[str]:
    """Return the names of the files that differ from their generated text."""
    return [
        path.name
        for path, text in documents().items()
        if not path.exists() or path.read_text(encoding="utf-8") != text
    ]


def main(arguments: list[str]) -> int:
    """Write or check the files and return the exit code."""
    if arguments == ["--check"]:
        stale = out_of_date()
        if stale:
            print(f"out of date: {', '.join(stale)}; run: python -m deploy.documents")
        return 1 if stale else 0
    for path, text in documents().items():
        path.write_text(text, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
