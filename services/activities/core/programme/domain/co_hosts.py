"""Read the names of an activity's co-hosts as people type them."""

from collections.abc import Iterable

from shared.parsing.cells import split_list

_NOBODY = frozenset(("", "无", "没有", "暂无", "/", "-", "—", "none"))


def read_co_hosts(texts: Iterable[str]) -> list[str]:
    """Return each name once, in the typed order. A text may list several.

    "司法所、卫生院；和平村（一组、二组）。" has three names: neither 和 nor a separator inside
    brackets divides one. "无" has none.
    """
    lines = (line for text in texts for line in text.splitlines())
    names = (name.rstrip("。 ") for line in lines for name in split_list(line))
    return [*dict.fromkeys(name for name in names if name.casefold() not in _NOBODY)]
