"""Check whether the embedded servers still get security fixes, and have the known ones."""

import re
from collections.abc import Mapping
from datetime import date
from pathlib import Path

from deploy import layout
from deploy.local import programs
from deploy.local.service_environment import ROOT
from shared.health.checks import Status
from shared.pages import Bilingual

Version = tuple[int, ...]

_SUPPORT_ENDS: Mapping[tuple[str, Version], date] = {
    ("rabbitmq-server", (4, 2)): date(2026, 7, 31),
    ("rabbitmq-server", (4, 3)): date(2026, 11, 30),
    ("nginx", (1, 28)): date(2026, 4, 30),
    ("nginx", (1, 29)): date(2026, 5, 13),
}
"""The last day of public fixes, for the series whose date is known."""
_FIRST_FIXED: Mapping[tuple[str, Version], Version] = {
    # CVE-2026-89099; see pull request 22261 of docker-library/official-images.
    ("mongodb", (7, 0)): (7, 0, 43),
    ("mongodb", (8, 0)): (8, 0, 32),
    ("mongodb", (8, 3)): (8, 3, 11),
    ("nginx", (1, 30)): (1, 30, 4),  # CVE-2026-42533 and CVE-2026-56434
    ("nginx", (1, 31)): (1, 31, 3),
}
_UPGRADE = Bilingual(
    "有新版本时，请在服务器上运行 kindhours upgrade。",
    "Run kindhours upgrade on the server when a newer version is available.",
)


def installed_versions(folder: Path) -> dict[str, Version]:
    """Return the embedded servers' versions.

    There are none if ``kindhours run`` has never used the folder, as under Compose or Kubernetes.
    """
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


def find_remedy() -> Bilingual:
    """Say how to get newer servers. ``kindhours upgrade`` refuses a clone or a package."""
    if ROOT.resolve().is_relative_to(layout.HOME):
        return _UPGRADE
    folder = programs.prefix_of("nginx", programs.VERSIONS["nginx"]).parent
    return Bilingual(
        f"有新版本时，请停止爱心计时，删除 {folder} 后重新启动，即可下载。",
        f"When a newer version is available, stop Kindhours, delete {folder} and start it again, "
        "which downloads the servers.",
    )


def examine(
    versions: Mapping[str, Version], today: date, remedy: Bilingual = _UPGRADE
) -> tuple[Status, Bilingual] | None:
    """Name the servers that are out of support or lack a fix. Returns None if none is known to."""
    zh = ""
    en = ""
    for name, version in versions.items():
        server = f"{name} {'.'.join(map(str, version))}"
        series = (name, version[:2])
        if _SUPPORT_ENDS.get(series, date.max) < today:
            zh += f"{server} 已不再获得安全更新。"
            en += f"{server} is out of support and gets no security fixes. "
        elif version < _FIRST_FIXED.get(series, ()):
            zh += f"{server} 缺少已发布的安全补丁。"
            en += f"{server} lacks published security fixes. "
    if not en:
        return None
    return "warning", Bilingual(zh + remedy.zh, en + remedy.en)
