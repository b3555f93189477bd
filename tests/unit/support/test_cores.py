"""The number of test processes follows the cores, the memory and a container's limits."""

from pathlib import Path

import pytest

from tests.support.cores import count_processes

V1_QUOTA = {"cpu/cpu.cfs_quota_us": "200000", "cpu/cpu.cfs_period_us": "100000"}


@pytest.mark.parametrize(
    ("membership", "limits", "count"),
    [
        ("0::/", {"cpu.max": "max 100000", "memory.max": "max"}, 8),
        ("0::/", {"cpu.max": "250000 100000"}, 3),
        ("0::/jobs/one", {"jobs/cpu.max": "50000 100000"}, 1),
        ("0::/", {"memory.max": "6000000000"}, 4),
        ("1:cpu:/docker/one", V1_QUOTA, 2),
        ("1:cpu:/", V1_QUOTA | {"cpu/cpu.cfs_quota_us": "-1"}, 8),
    ],
)
def test_limits_reduce_eight_cores(
    tmp_path: Path, membership: str, limits: dict[str, str], count: int
) -> None:
    files = {f"sys/fs/cgroup/{name}": text for name, text in limits.items()}
    for name, text in (files | {"proc/self/cgroup": membership}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert count_processes(8, 64 * 10**9, tmp_path) == count


def test_an_extra_process_is_added_only_if_the_memory_allows(tmp_path: Path) -> None:
    assert count_processes(2, 64 * 10**9, tmp_path, extra=1) == 3
    assert count_processes(2, 4 * 10**9, tmp_path, extra=1) == 2
