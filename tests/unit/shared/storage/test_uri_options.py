"""No option of a MongoDB URI weakens a guarantee. Nothing is connected to."""

import re

import pytest
from pymongo import ReadPreference

from shared.settings import Settings
from shared.storage.client import PrimaryClient
from shared.storage.mongo import connect
from tests.architecture.sources import files, name_of

SERVER = "mongodb://127.0.0.1:1/?"
WEAKENING = [
    "readPreference=secondaryPreferred",
    "READPREFERENCE=nearest&readPreferenceTags=dc:east&readPreferenceTags=&maxStalenessSeconds=90",
    "w=0;journal=false;wTimeoutMS=1",
    "readConcernLevel=available&fsync=true",
    "retryWrites=false&retryReads=false",
    "timeoutMS=1&socketTimeoutMS=1",
    "datetime_conversion=DATETIME_MS&unicode_decode_error_handler=ignore",
]
CLIENTS = {
    "service": lambda uri: connect(Settings("hours", uri, "hours", "", "", "")).client,
    "command": lambda uri: PrimaryClient(uri, connect=False),
}


def guarantees(client):
    options = client.options
    return (
        (client.read_concern, client.write_concern, client.codec_options),
        (options.retry_reads, options.retry_writes),
        (options.timeout, options.pool_options.socket_timeout),
    )


@pytest.mark.parametrize("open_client", CLIENTS.values(), ids=CLIENTS)
@pytest.mark.parametrize("options", WEAKENING)
def test_weakening_options_are_ignored(open_client, options):
    with open_client(SERVER + options) as client, open_client(SERVER) as usual:
        assert client.read_preference == ReadPreference.PRIMARY
        assert client.write_concern.document == {"w": "majority"}
        assert guarantees(client) == guarantees(usual)


def test_other_options_apply():
    uri = SERVER + "replicaSet=main&w=1&maxPoolSize=7&journal=true"
    with PrimaryClient(uri, connect=False) as client:
        assert client.options.replica_set_name == "main"
        assert client.options.pool_options.max_pool_size == 7
        assert client.write_concern.document == {"w": "majority", "j": True}


def modules_matching(pattern, *folders):
    return {name_of(path) for path in files(*folders) if re.search(pattern, path.read_text())}


def test_every_configured_uri_goes_through_one_client():
    modules = modules_matching(r"MongoClient(\[.*\])?\(", "services", "shared", "deploy")
    # These two set up servers of their own, at addresses that no setting gives.
    assert modules == {"deploy/local/mongo.py", "deploy/example/container.py"}


def test_services_choose_no_read_concern_of_their_own():
    """Another connection or read concern could see data that a failover would roll back."""
    modules = modules_matching(r"(PrimaryClient|ReadConcern)\(", "services", "shared")
    assert modules == {f"shared/storage/{name}.py" for name in ("client", "mongo", "transactions")}
