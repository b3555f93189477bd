"""The language of the example's content, which is written in Chinese and translated on request.

It is stored in one language, and pages in the other translate it (shared/pages/example_texts.py).
Names of people and organisations have no translation.
"""

import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, Literal

import click

Language = Literal["zh", "en"]
CATALOGUE = Path(__file__).with_name("english.toml")
_LOCALE_VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")  # in POSIX order of precedence


def choose_language(environment: Mapping[str, str]) -> Language:
    """Return ``EXAMPLE_LANGUAGE``, else Chinese in a Chinese locale, else English."""
    setting = environment.get("EXAMPLE_LANGUAGE", "")
    if setting not in ("", "zh", "en"):
        raise click.ClickException(f"EXAMPLE_LANGUAGE must be zh or en, not {setting!r}")
    locale = next(filter(None, map(environment.get, _LOCALE_VARIABLES)), "")
    return "zh" if (setting or locale).lower().startswith("zh") else "en"


def translate(content: Any, language: Language) -> Any:
    """Translate a text line by line, or every text in a request body."""
    if language == "zh":
        return content
    if isinstance(content, str):
        return "\n".join(_english().get(line, line) for line in content.split("\n"))
    if isinstance(content, dict):
        return {translate(key, language): translate(content[key], language) for key in content}
    if isinstance(content, list):
        return [translate(item, language) for item in content]
    return content


@cache
def _english() -> dict[str, str]:
    return tomllib.loads(CATALOGUE.read_text(encoding="utf-8"))
