"""Open each release's data once for all the files that test it."""

from collections.abc import Iterator
from typing import Any

import pytest

from deploy.declare import declare
from deploy.local.embedded import temporary_rabbitmq
from tests.releases.in_process import InProcess, open_in_process
from tests.releases.selection import NEWEST_FIRST


@pytest.fixture(scope="package")
def broker_uri() -> Iterator[str]:
    """One broker for all releases, because starting it and creating its queues is slow."""
    with temporary_rabbitmq(durable=False) as uri:
        declare(uri)
        yield uri


@pytest.fixture(scope="package", params=NEWEST_FIRST)
def old(
    request: Any, broker_uri: str, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[InProcess]:
    with open_in_process(request.param, broker_uri, tmp_path_factory.mktemp("old")) as installation:
        yield installation
