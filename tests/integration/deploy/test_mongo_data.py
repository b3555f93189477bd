"""The current MongoDB opens data written by an older version."""

from pathlib import Path

import pytest

from deploy.local import keys, mongo, ports
from deploy.local.mongo_only import run_mongo_only

pytestmark = pytest.mark.system


def write_old_data(folder: Path) -> None:
    """Write data as the first release did: MongoDB 6.0, with no version file."""
    secrets, port = keys.load_or_generate(folder), ports.free_port()
    key_file = keys.key_file(folder / "mongo", secrets["MONGO_KEY"])
    log = folder / "mongod.log"
    server = mongo.process(folder / "mongo", log, port, key_file=key_file, version="6.0")
    server.start()
    try:
        root = ("root", secrets["MONGO_ROOT"])
        mongo.make_ready(server, port, root=root)
        with mongo.connect_direct(port, root) as client:
            client.test.people.insert_one({"_id": "陈晓兰"})
            client.admin.command("setFeatureCompatibilityVersion", "6.0")
    finally:
        server.end()
        ports.release([port])


def test_data_of_an_older_mongodb_opens(tmp_path: Path) -> None:
    write_old_data(tmp_path)
    for _ in range(2):  # and again, with nothing left to do
        with run_mongo_only(tmp_path) as uri, mongo.MongoClient(uri) as client:
            assert client.test.people.distinct("_id") == ["陈晓兰"]
            [compatibility] = client.admin.command("getParameter", featureCompatibilityVersion=1)[
                "featureCompatibilityVersion"
            ].values()
            assert compatibility == "8.0"
    assert (tmp_path / "mongo" / "version").read_text() == "8.0"


def test_data_opens_after_a_power_cut_emptied_its_version_file(tmp_path: Path) -> None:
    with run_mongo_only(tmp_path) as uri, mongo.MongoClient(uri) as client:
        client.test.people.insert_one({"_id": "陈晓兰"})
    (tmp_path / "mongo" / "version").write_text("")
    with run_mongo_only(tmp_path) as uri, mongo.MongoClient(uri) as client:
        assert client.test.people.distinct("_id") == ["陈晓兰"]
    assert (tmp_path / "mongo" / "version").read_text() == "8.0"
