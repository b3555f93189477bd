"""Files with secrets are made for their owner alone, and `doctor` reports one that is not."""

import shlex
import subprocess
import sys

import pytest

from deploy.local import keys
from deploy.local.service_environment import ROOT

SCRIPT = f"sh {shlex.quote(str(ROOT / 'deploy/docker/make_env.sh'))}"


def run(command, folder):
    """Run a shell command with the usual umask, which lets everybody read new files."""
    arguments = ["sh", "-c", f"umask 022; {command}"]
    return subprocess.run(arguments, cwd=folder, capture_output=True, text=True, check=False)


def mode_of(file):
    return file.stat().st_mode & 0o777


@pytest.mark.parametrize("arguments", ["--write", "--write .env", "> .env"])
def test_a_new_settings_file_is_private(tmp_path, arguments):
    assert run(f"{SCRIPT} {arguments}", tmp_path).returncode == 0
    assert mode_of(tmp_path / ".env") == 0o600
    assert "\nIDENTITY_KEYS=1:" in (tmp_path / ".env").read_text()


def test_writing_again_keeps_the_secrets_and_adds_the_missing_one(tmp_path):
    file = tmp_path / ".env"
    lines = run(SCRIPT, tmp_path).stdout.splitlines()
    kept = [line for line in lines if not line.startswith("BUS_HOURS=")]
    file.write_text("\n".join([*kept, "PHOTOS=30"]))  # without a last line break
    file.chmod(0o644)

    for _ in range(2):
        assert run(f"{SCRIPT} --write", tmp_path).returncode == 0
        *earlier, added = file.read_text().splitlines()
        assert earlier == [*kept, "PHOTOS=30"]
        assert added.startswith("BUS_HOURS=")
    assert mode_of(file) == 0o600


@pytest.mark.parametrize("arguments", ["--wirte", "--write a b", ".env --write"])
def test_other_arguments_are_refused(tmp_path, arguments):
    result = run(f"{SCRIPT} {arguments}", tmp_path)
    assert (result.returncode, result.stdout) == (2, "")
    assert list(tmp_path.iterdir()) == []


def kindhours(arguments, folder):
    variables = f"PYTHONPATH={shlex.quote(str(ROOT))} KINDHOURS_DATA=data"
    return run(f"{variables} {shlex.quote(sys.executable)} -m deploy.cli {arguments}", folder)


def test_secrets_that_are_redirected_to_a_file_are_private(tmp_path):
    keys.load_or_generate(tmp_path / "data")
    assert kindhours("secrets export - > copy.env", tmp_path).returncode == 0
    assert mode_of(tmp_path / "copy.env") == 0o600


def test_doctor_reports_only_a_readable_file_with_secrets(tmp_path):
    (tmp_path / ".env").write_text("HTTP_PORT=8081\n# CODE_SECRET=example\nIDENTITY_KEYS=\nA=1\n")
    (tmp_path / "kindhours-secrets.env").write_text("CODE_SECRET=made-up\n")
    for file in tmp_path.iterdir():
        file.chmod(0o644)

    output = kindhours("doctor", tmp_path).stdout

    assert f"chmod go= {tmp_path / 'kindhours-secrets.env'}" in output
    assert str(tmp_path / ".env") not in output
