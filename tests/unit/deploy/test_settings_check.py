"""Bad settings are refused in one line before any server starts.

``find_problems`` returns one "NAME: reason" line for each bad setting. ``DEFAULTS`` are the values
in .env.example. FIRST_OFFICE is a JSON setting that describes a new installation's federation and
first administrator; ``OFFICE`` is a valid one.
"""

import json
import os
import re
import subprocess
import sys

import pytest
from click.testing import CliRunner

from deploy.admin.settings_check import find_problems
from deploy.cli import main
from deploy.local.service_environment import ENV_EXAMPLE, ROOT

DEFAULTS = dict(re.findall(r"^(?:# )?([A-Z_]+)=(.+)$", ENV_EXAMPLE.read_text(), re.MULTILINE))
OFFICE = {"federation": "海宁市妇联", "level": "county", "code": "330481", "name": "王丽"}
OFFICE |= {"phone": "13857300001", "identity": "330481197903080020"}


def test_documented_defaults_are_valid():
    assert find_problems({**DEFAULTS, "FIRST_OFFICE": json.dumps(OFFICE)}) == []


def test_text_settings_with_numeric_defaults_take_text():
    values = {"MEMORY_LIMIT": "1g", "CONSENT_VERSION": "2027-a", "MONGO_TAG": "8.0-noble"}
    assert find_problems(values) == []


@pytest.mark.parametrize(
    "setting",
    [
        *("TIMEZONE=Asia/Beijing", "TIMEZONE=", "TIMEZONE=Asia", "PHONE_REGION=86"),
        *("SESSION_DAYS=30天", "SESSION_DAYS=0", "PHOTOS=-1", "WEB_WORKERS=two", "SMTP_PORT=99999"),
        *("SMTP_SECURITY=ssl", "PUBLIC_URL=example.org", "MONGO_URI=db:27017", "AMQP_URI=bus"),
        *("AMQP_URI=amqp://a,//", "BUS_AT=a:5672;b:5672//", "BUS_AT=a:x,b//", "BUS_AT=a//,b//"),
        *("ADDRESS_RATE=fast", "TRUSTED_PROXIES=10.0.0.0/8,10.1.0.0/16", "HOURS_RULES={"),
        *("HOURS_RULES=[1]", "HOURS_RULES=3", 'HOURS_RULES={"x": 1}', "HOURS_FINDINGS=[1]"),
        *("HOURS_STARS_AT_HOURS=100，300", "REPORT_DAYS=07-10", "IDENTITY_KEYS=abc"),
        *("TOKEN_PRIVATE_KEY=abc", "FIRST_OFFICE=海宁", "FIRST_OFFICE=[]", "BACKUP_KEYS=abc"),
        *("OTEL_EXPORTER_OTLP_ENDPOINT=collector:4318", "OTEL_EXPORTER_OTLP_HEADERS=Bearer abc"),
        *("OTEL_TRACES_SAMPLER=half", "OTEL_TRACES_SAMPLER_ARG=10"),
    ],
)
def test_bad_setting_is_named(setting):
    name, _, value = setting.partition("=")
    [problem] = find_problems({name: value})
    assert problem.startswith(f"{name}: ")
    assert "\n" not in problem


@pytest.mark.parametrize("key", OFFICE)
def test_bad_part_of_first_office_is_named(key):
    for value in (None, [], " ", *(() if key == "federation" else ("123",))):
        [problem] = find_problems({"FIRST_OFFICE": json.dumps({**OFFICE, key: value})})
        assert problem.startswith(f"FIRST_OFFICE: {key}")


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"TIMEZONE": "Beijing", "PHOTOS": "many"}, "PHOTOS: .*; TIMEZONE: "),
        ({"SETUP": "perhaps"}, "SETUP: Must be yes or no"),
        ({"SETUP": "yes"}, "already holds .* KINDHOURS_DATA="),
    ],
)
def test_run_refuses_before_any_server_starts(tmp_path, settings, expected):
    (tmp_path / "mongo").mkdir()
    environment = {"PATH": os.environ["PATH"], "KINDHOURS_DATA": str(tmp_path), **settings}
    command = [sys.executable, "-m", "deploy.cli", "run"]
    result = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False, timeout=120
    )
    [line] = (result.stdout + result.stderr).splitlines()
    assert result.returncode == 1
    assert re.search(expected, line)
    assert {path.name for path in tmp_path.iterdir()} <= {"mongo", "lock"}


def test_a_mistyped_start_time_is_refused_with_the_expected_format():
    result = CliRunner().invoke(main, ["run", "--at", "tomorrow"])
    assert "%Y-%m-%dT%H:%M" in result.output
