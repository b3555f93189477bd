"""Let the local MongoDB use more memory for a restore, after which it is stopped."""

import psutil

from shared.storage.client import PrimaryClient

_MIB = 2**20
_CACHE_MIB = (256, 2048)
_SORT_MIB = (200, 1024)
"""The usual and the largest size of the cache, and of the memory for each index build."""


def prepare_for_loading(mongo_uri: str) -> None:
    """Use up to half of the free memory. Otherwise the same index pages are written many times."""
    free = psutil.virtual_memory().available // _MIB
    # A quarter for the cache, and an eighth for each of the loader's two parallel index builds.
    cache = _within(free // 4, *_CACHE_MIB)
    sort = _within(free // 8, *_SORT_MIB)
    eviction = "eviction_target=80,eviction_dirty_target=40,eviction_updates_target=20"
    with PrimaryClient(mongo_uri, appname="restore") as client:
        client.admin.command(
            "setParameter",
            wiredTigerEngineRuntimeConfig=f"cache_size={cache}M,{eviction},eviction_updates_trigger=30",
            maxIndexBuildMemoryUsageMegabytes=sort,
            minSnapshotHistoryWindowInSeconds=5,
        )


def finish_loading(mongo_uri: str) -> None:
    """Put the snapshot history back to MongoDB's default, which the services' queries need."""
    with PrimaryClient(mongo_uri, appname="restore") as client:
        client.admin.command("setParameter", minSnapshotHistoryWindowInSeconds=300)


def _within(value: int, least: int, most: int) -> int:
    return max(least, min(value, most))
