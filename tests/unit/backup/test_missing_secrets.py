"""A restore without the backup's secrets says how to supply them."""

import pytest
from click.testing import CliRunner

from deploy.backup.encryption import EncryptingWriter
from deploy.commands import restore
from deploy.keys import secret_store
from deploy.local.keys import new_key


@pytest.fixture
def backup(tmp_path):
    with (tmp_path / "office.kindhours").open("wb") as file:
        EncryptingWriter(file, {1: b"k" * 32}).write(b"", last=True)
    return file.name


@pytest.mark.parametrize("version", [None, 1, 2], ids=["no key", "another key", "another version"])
@pytest.mark.parametrize("mongo_uri", ["", "mongodb://127.0.0.1:1"])
def test_the_option_is_named_where_it_is_accepted(backup, version, mongo_uri, monkeypatch):
    secrets = {"BACKUP_KEYS": f"{version}:{new_key()}"} if version else {}
    monkeypatch.setattr(secret_store, "load_secrets", lambda: secrets)
    result = CliRunner().invoke(restore.command, [backup], env={"MONGO_URI": mongo_uri})
    assert result.exit_code == 1
    assert ("--secrets FILE" in result.output) is not bool(mongo_uri)
    assert ("secrets unseal" in result.output) is bool(mongo_uri)
