"""Logging survives a full disk, and keeps confidential text out of the registers' log."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.architecture.sources import files, name_of

LOGS = "from shared.observability import logs"


def test_logging_to_a_full_disk_does_not_raise():
    code = f"{LOGS}; logs.configure('hours'); logs.logger().info('x'); print('on')"
    with Path("/dev/full").open("w") as full:
        command = [sys.executable, "-c", code]
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=full, check=False)
    assert result.stdout == b"on\n"


@pytest.mark.parametrize(
    ("service", "expected"), [("hours", "ValueError: " + "x" * 300), ("registers", "[redacted]")]
)
def test_a_logged_exception_is_shortened_or_redacted(service, expected):
    code = f"{LOGS}; logs.configure({service!r}); logs.logger().info('a', b=ValueError('x' * 999))"
    logged = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True).stderr
    assert f'{expected}"' in logged
    assert logged.count("x") < 320


def test_shared_code_logs_exceptions_and_not_their_text():
    """Text would escape the redaction."""
    as_text = re.compile(r"\.(warning|error|info|hold)\(.*\b(str|repr)\((error|exc|overflow)\)")
    sources = files("shared", "services/registers")
    assert [name_of(path) for path in sources if as_text.search(path.read_text())] == []
