"""`kindhours --version` names the commit of a clone, and of what is made from one."""

import re
import shutil
import subprocess
import sys

import pytest
from click.testing import CliRunner

from deploy import commit
from deploy.bundle import release
from deploy.cli import main
from deploy.local.service_environment import ROOT
from shared.version import VERSION
from tests.unit.deploy.git_helpers import git


@pytest.fixture
def clone(tmp_path):
    folder = tmp_path / "clone"
    folder.mkdir()
    git(folder, "init")
    git(folder, "commit", "--allow-empty", "-m", "first")
    return folder


def head_of(folder):
    return git(folder, "rev-parse", "HEAD")[:8]


def test_a_clone_names_its_commit_however_git_stores_it(clone):
    assert commit.read_commit(clone) == head_of(clone)
    git(clone, "pack-refs", "--all")
    assert commit.read_commit(clone) == head_of(clone)
    git(clone, "commit", "--allow-empty", "-m", "newer than the packed branch")
    assert commit.read_commit(clone) == head_of(clone)
    git(clone, "worktree", "add", "-b", "other", "../worktree", "HEAD~")
    assert commit.read_commit(clone.with_name("worktree")) == head_of(clone.with_name("worktree"))
    git(clone, "checkout", "--detach", "HEAD~")
    assert commit.read_commit(clone) == head_of(clone)


def test_a_package_inside_another_project_names_no_commit(clone):
    (clone / "package").mkdir()
    assert commit.read_commit(clone / "package") is None


def test_a_bundle_and_the_release_installed_from_it_keep_the_commit(clone, tmp_path, monkeypatch):
    monkeypatch.setattr(release, "_SOURCE", ())
    for source, name in ((clone, "bundle"), (tmp_path / "bundle", "installed")):
        (tmp_path / name).mkdir()
        release.copy_source(source, tmp_path / name)
        assert commit.read_commit(tmp_path / name) == head_of(clone)


def test_the_files_that_reach_the_images_build_name_the_commit(clone, tmp_path):
    git(clone, "pack-refs", "--all")
    context = tmp_path / "context"
    (context / ".git").mkdir(parents=True)
    for name in re.findall(r"^!(\.git/.+)$", (ROOT / ".dockerignore").read_text(), re.MULTILINE):
        copy = shutil.copytree if (clone / name).is_dir() else shutil.copy
        copy(clone / name, context / name)
    without_packages = [sys.executable, "-I", "-S", commit.__file__]
    assert subprocess.check_output(without_packages, cwd=context, text=True).strip() == head_of(
        clone
    )


@pytest.mark.skipif(not (ROOT / ".git").exists(), reason="not a clone")
def test_the_command_prints_the_commit():
    output = CliRunner().invoke(main, ["--version"]).output
    assert re.fullmatch(rf"kindhours {re.escape(VERSION)} \([0-9a-f]{{8}}\)\n", output)
