"""A damaged backup is refused before it replaces anything."""

import pytest
from click.testing import CliRunner

from deploy.commands import restore
from tests.releases.earlier import EARLIER, released_set


@pytest.mark.parametrize("is_whole", [True, False])
def test_only_a_whole_backup_reaches_the_present_data(is_whole, monkeypatch, tmp_path):
    release = EARLIER[-1]
    content = (release / "data.kindhours").read_bytes()
    path = tmp_path / "office.kindhours"
    path.write_bytes(content if is_whole else content[:-5_000])
    loaded = []

    def load(_secrets, _manifest, parts, *_, **__):
        loaded.append("begun")
        loaded.extend(parts)
        return True

    monkeypatch.delenv("MONGO_URI", raising=False)
    secrets = released_set(release)["secrets"]
    monkeypatch.setattr(restore.secret_store, "load_secrets", lambda: secrets)
    monkeypatch.setattr(restore, "_restore_local", load)
    result = CliRunner().invoke(restore.command, ["--replace", str(path)])
    assert (result.exit_code == 0, bool(loaded)) == (is_whole, is_whole), result.output
    assert ("truncated" in result.output) != is_whole
