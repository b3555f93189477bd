"""Definitions to start from, which presets.toml holds in both languages."""

import tomllib
from functools import cache
from pathlib import Path
from typing import Any

from shared.json_types import JsonDict
from shared.pages import t


@cache
def _load() -> JsonDict:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def list_presets() -> dict[str, JsonDict]:
    """Return the presets by name, in the user's language."""
    return {name: _translate(preset) for name, preset in _load().items()}


def _translate(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _translate(item) for key, item in value.items()}
    if isinstance(value, list):
        return [*map(_translate, value)]
    return t(*value.split("|")) if isinstance(value, str) and "|" in value else value
