"""The labels of organisation levels, and the options of a form's choice."""

from collections.abc import Iterable, Mapping

from shared.pages import Bilingual

LEVELS = {
    "city": Bilingual("市", "City"),
    "county": Bilingual("区县", "County or district"),
    "town": Bilingual("镇街", "Town or subdistrict"),
    "village": Bilingual("村（社区）", "Village or community"),
    "grid": Bilingual("网格", "Grid"),
    "unit": Bilingual("单位", "Unit"),
}


def options(
    labels: Mapping[str, Bilingual], keys: Iterable[str] | None = None
) -> list[tuple[str, str]]:
    """Return (value, label) options in the current language."""
    if keys is None:
        keys = labels.keys()
    return [(key, str(labels[key])) for key in keys]
