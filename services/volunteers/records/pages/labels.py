"""The labels of organisation levels, and the options of a form's choice."""

from collections.abc import Iterable, Mapping

from shared.pages import Both

LEVELS = {
    "city": Both("市", "City"),
    "county": Both("区县", "County or district"),
    "town": Both("镇街", "Town or subdistrict"),
    "village": Both("村社区", "Village or community"),
    "grid": Both("网格", "Grid"),
    "unit": Both("单位", "Unit"),
}


def options(labels: Mapping[str, Both], keys: Iterable[str] | None = None) -> list[tuple[str, str]]:
    """Return (value, label) options in the current language."""
    return [(key, str(labels[key])) for key in (labels if keys is None else keys)]
