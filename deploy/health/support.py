"""Check whether the embedded servers still get security fixes, and have the known ones."""

import re
from collections.abc import Mapping
from datetime import date
from pathlib import Path

from deploy.local import programs
from shared.health.checks import Status
from shared.pages import Bilingual

Version = tuple[int, ...]

_SUPPORT_ENDS: Mapping[tuple[str, Version], date] = {
    ("rabbitmq-server", (4, 2)): date(2026, 7, 31),
    ("nginx", (1, 28)): date(2026, 4, 30),
    ("nginx", (1, 29)): date(2026, 5, 13),
}
"""The last day of public fixes, for the series whose date is known."""
_FIRST_FIXED: Mapping[tuple[str, Version], Version] = {
    ("nginx", (1, 30)): (1, 30, 4),  # CVE-2026-42533 and CVE-2026-56434
    ("nginx", (1, 31)): (1, 31, 3),
}


def installed_versions(folder: Path) -> dict[str, Version]:
    """Return the embedded servers' versions: none in routes that bring their own servers."""
    if not (folder / "run.json").exists():
        return {}
    versions = {}
    for name, series in programs.VERSIONS.items():
        is_unused = name == "rabbitmq-server" and not (folder / "rabbitmq").exists()
        if is_unused or programs.is_replaced(name):
            continue
        for record in programs.prefix_of(name, series).glob(f"conda-meta/{name}-[0-9]*.json"):
            number = record.name.removeprefix(f"{name}-").partition("-")[0]
            versions[name] = tuple(map(int, re.findall(r"\d+", number)))
    return versions


def examine(versions: Mapping[str, Version], today: date) -> tuple[Status, Bilingual] | None:
    """Name the servers that are out of support or lack a fix. Returns None if none is known to."""
    zh, en = "", ""
    for name, version in versions.items():
        server, series = f"{name} {'.'.join(map(str, version))}", (name, version[:2])
        if _SUPPORT_ENDS.get(series, date.max) < today:
            zh += f"{server} 已不再获得安全更新。"
            en += f"{server} is out of support and gets no security fixes. "
        elif version < _FIRST_FIXED.get(series, ()):
            zh += f"{server} 缺少已发布的安全补丁。"
            en += f"{server} lacks published security fixes. "
    if not en:
        return None
    return "warning", Bilingual(
        f"{zh}有新版本时，请在服务器上运行 kindhours upgrade。",
        f"{en}Run kindhours upgrade on the server when a newer version is available.",
    )
