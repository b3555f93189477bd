"""Helpers that test_backup.py shares with other test files."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from deploy.cli import main
from deploy.commands import restore
from deploy.keys import secret_store


def use_data_folder(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Point the following commands at this data folder, as if on another machine."""
    monkeypatch.setattr(secret_store, "_FILE", folder / "secrets.json")
    for module in (secret_store, restore):
        monkeypatch.setattr(module, "STATE", folder)


def run_command(*words: str, **env: str) -> str:
    """Run a command that must succeed, and return its output."""
    ended = CliRunner().invoke(main, words, env=env)
    assert ended.exit_code == 0, ended.output
    return ended.output
