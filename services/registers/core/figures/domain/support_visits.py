"""Join the activities that are support visits (慰问) with the family register's gifts.

The form asks for everyone who was visited, including those who are entered in the family register
that day. So the gifts that the host, or a village directly below it, gave on an activity's day are
part of the activity's number, and the activity adds only the rest. Money is joined in the same way.

>>> visits = [{"path": "/town/", "day": "2026-02-09", "value": 20}]
>>> gifts = [{"path": "/town/village/", "day": "2026-02-09", "value": 5}]
>>> without_gifts(visits, gifts, {"/town/village/"})
[{'path': '/town/', 'day': '2026-02-09', 'value': 15}]

All rows here are the sums of one organisation and day.
"""

from collections import Counter
from collections.abc import Collection, Iterable

from services.registers.core.figures.domain.rows import Line, paths_from_root


def without_gifts(
    visits: Iterable[Line], gifts: Iterable[Line], village_paths: Collection[str]
) -> list[Line]:
    """Return the visits' sums less their gifts. A village's own visit has the first claim."""
    hosts = {(visit["path"], visit["day"]): visit for visit in visits}
    included = Counter[tuple[str, str]]()
    for gift in gifts:
        path = gift["path"]
        if (path, gift["day"]) not in hosts and path in village_paths:
            path = paths_from_root(path)[-2]
        included[path, gift["day"]] += gift["value"]
    return [
        {**visit, "value": max(visit["value"] - included[key], 0)} for key, visit in hosts.items()
    ]
