"""Store shrunk histories as JSON files, one step per line."""

import json
from dataclasses import asdict
from pathlib import Path

from tests.simulation.histories import History, Step

FOLDER = Path(__file__).parent / "stories"
"""The stories of faults that have been fixed."""


def load_story(path: Path) -> list[Step]:
    return [Step(**json.loads(line)) for line in path.read_text(encoding="utf-8").splitlines()]


def save_story(path: Path, history: History) -> None:
    lines = (json.dumps(asdict(step), ensure_ascii=False) + "\n" for step in history.steps)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("".join(lines), encoding="utf-8")
