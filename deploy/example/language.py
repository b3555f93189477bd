"""The language of the example's accounts and of the hints printed at the start.

The content is always stored in Chinese. English pages translate it (shared/pages/example_texts.py).
"""

import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Literal

import click

Language = Literal["zh", "en"]
STORED_IN: Language = "zh"
CATALOGUE = Path(__file__).with_name("english.toml")
_LOCALE_VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")  # in POSIX order of precedence


def choose_language(environment: Mapping[str, str]) -> Language:
    """Return ``EXAMPLE_LANGUAGE``, else Chinese in a Chinese locale, else English."""
    setting = environment.get("EXAMPLE_LANGUAGE", "")
    if setting not in ("", "zh", "en"):
        raise click.ClickException(f"EXAMPLE_LANGUAGE must be zh or en, not {setting!r}")
    locale = next(filter(None, map(environment.get, _LOCALE_VARIABLES)), "")
    return "zh" if (setting or locale).lower().startswith("zh") else "en"


def translate(text: str, language: Language) -> str:
    """Translate a text line by line."""
    phrases = _english() if language == "en" else {}
    return "\n".join(phrases.get(line, line) for line in text.split("\n"))


@cache
def _english() -> dict[str, str]:
    return tomllib.loads(CATALOGUE.read_text(encoding="utf-8"))
