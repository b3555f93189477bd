"""Run the API manual's curl walkthrough in both languages, and compare the printed output.

Further tests check the rest of the installed package. ``sleep 60`` advances the services' clock
instead of waiting, and starts polling for the hours, roster and message; ``sleep 1`` waits for that
poll. ``date -u -d`` reads the same clock.

``WORDS`` defines those shell replacements and ``LOOK`` is the polling script. ``BEGIN`` marks the
manual's section with the walkthrough. It is run up to ``WALKS`` times, until a check-out's effects
appear within a second. ``installed`` is Kindhours running from its built wheel, and
``installed.type`` runs a `kindhours` command and returns the output.
"""

import re
import subprocess
from collections.abc import Iterator
from datetime import timedelta
from math import inf
from pathlib import Path

import pytest
import requests

from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.service_environment import ROOT
from tests.integration.deploy.installed import Installed, install
from tests.moments import START

BEGIN = "get() {"
BLOCK = re.compile(r"^```(sh|text)\n(.*?)^```", re.DOTALL | re.MULTILINE)
A_SECOND, WALKS = 1.0, 5
WORDS = """
curl() { command curl "$@"; local ended=$?; echo "$EPOCHREALTIME" > answered; return $ended; }
date() {
    [ "$1 ${2:-}" = "-u -d" ] || { command date "$@"; return; }
    local offset
    offset=$(python3 -c 'import json
print("%+d" % json.load(open("clock.json"))["offset_seconds"])')
    command date -u -d "$3 $offset seconds" "$4"
}
sleep() {
    if [ "$1" -lt 60 ]; then
        cp answered checked_out
        wait
        return
    fi
    python3 - "$1" <<'MOVE'
import json, pathlib, sys
clock, fresh = pathlib.Path("clock.json"), pathlib.Path("clock.new")
fresh.write_text(json.dumps({"offset_seconds":
    json.loads(clock.read_text())["offset_seconds"] + int(sys.argv[1])}))
fresh.replace(clock)
MOVE
    python3 look.py "$url" "$volunteer" "$organiser" "$shift" > seen &
}
"""
LOOK = """
import csv, io, json, sys, time, urllib.request
url, volunteer, organiser, shift = sys.argv[1:]

def read(path, who):
    name, value = who.split(": ")
    asked = urllib.request.Request(url + path, headers={name: value})
    return urllib.request.urlopen(asked, timeout=5).read().decode("utf-8-sig")

def present():
    # The line of her who is signed up: what is credited stands last.
    lines = list(csv.reader(io.StringIO(
        read(f"/rosters/export?format=csv&shift_id={shift}", organiser))))
    return lines[1][-1] not in ("", "0")

looks = [
    lambda: json.loads(read("/hours/me", volunteer))["minutes"] > 0,
    lambda: json.loads(read("/hours/me/statement", volunteer))["items"],
    present,
    lambda: any(item["kind"] == "hours_credited"
                for item in json.loads(read("/messages", volunteer))["items"]),
]
until = time.time() + 30
while looks and time.time() < until:
    time.sleep(0.02)
    looks = [look for look in looks if not look()]
print(time.time())
"""


def read_walkthrough(page: str) -> tuple[list[str], list[str]]:
    """Return the walkthrough's commands and their documented output, block by block."""
    text = (ROOT / page).read_text(encoding="utf-8")
    section = next(part for part in text.split("\n## ") if BEGIN in part)
    commands: list[str] = []
    expected: list[str] = []
    for kind, block in BLOCK.findall(section):
        if kind == "sh":
            commands.append(block)
            expected.append("")
        else:
            expected[-1] = block
    return commands, expected


def normalise(output: str) -> list[str]:
    """Remove what varies between runs: ids, digits, weekday names and the tab that guards numbers
    in Excel.
    """
    text = re.sub(
        r"\b[0-9a-f]{24}\b", "ID", output.replace("\r", "").replace("\t", "").replace("\ufeff", "")
    )
    text = re.sub(r"next day |次日 ", "", text.replace("minute credited", "minutes credited"))
    return re.sub(r"\d+", "0", text).splitlines()


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installed]:
    """Start `kindhours run`, with its data in ``var`` of the walkthrough's folder."""
    folder = tmp_path_factory.mktemp("api")
    clock = RehearsalClock(folder / "clock.json", START)
    (folder / "look.py").write_text(LOOK)
    programs = install(tmp_path_factory.mktemp("installed"))
    with Installed(programs, folder, KINDHOURS_CLOCK_FILE=str(clock.path)) as running:
        yield running


def run_walkthrough(folder: Path, commands: list[str]) -> tuple[str, float]:
    """Return the commands' output, and the seconds from the check-out to all its effects."""
    script = "set -euo pipefail\n" + WORDS + "printf '\\036'\n".join(commands)
    ran = subprocess.run(
        ["bash", "-c", script],
        cwd=folder,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert ran.returncode == 0, ran.stdout + ran.stderr
    effects_at, response_at = (
        float((folder / name).read_text()) for name in ("seen", "checked_out")
    )
    return ran.stdout, effects_at - response_at


@pytest.mark.parametrize("page", ["docs/api/http.md", "docs/api/http.zh.md"])
def test_the_curl_walkthrough_prints_the_documented_output(installed: Installed, page: str) -> None:
    commands, documented = read_walkthrough(page)
    assert len(commands) > 5
    quickest = inf
    for _ in range(WALKS):  # a machine with much else to do may miss the second now and then
        printed, seconds = run_walkthrough(installed.folder, commands)
        assert re.search(r'"minutes":[12],', printed)
        for command, expected, printed_block in zip(
            commands, documented, printed.split("\x1e"), strict=True
        ):
            assert normalise(printed_block) == normalise(expected), command
        quickest = min(quickest, seconds)
        if quickest <= A_SECOND:
            return
    assert quickest <= A_SECOND


def test_pages_are_served_in_both_languages(installed: Installed) -> None:
    for language, words in (("zh-CN", "近期志愿活动"), ("en", "Volunteering near you")):
        page = requests.get(installed.url, headers={"Accept-Language": language}, timeout=10)
        assert words in page.text
        for asset in re.findall(r'(?:href|src)="(/assets/[^"]+)"', page.text):
            assert requests.get(installed.url + asset, timeout=10).ok, asset


def test_an_import_uses_a_mapping_from_the_installed_package(installed: Installed) -> None:
    (installed.folder / "theirs.csv").write_text(
        "VOLLONGID,FIRSTNAME,SURNAME,GENDER,DOB,MOBILE,EMAIL,SENDEMAILS\n"
        "v1,Ann,Lee,Female,1980-02-01,7400123456,,no\n"
    )
    who = installed.sign_in("coordinator")
    output = installed.type(
        "import", "volunteers", "theirs.csv", "--mapping", "teamkinetic-volunteers",
        KINDHOURS_PHONE=who["phone"], KINDHOURS_PASSWORD=who["password"],
    )  # fmt: skip
    assert output.startswith("1 row imported")


def test_a_certificate_is_issued_and_verified_offline(installed: Installed) -> None:
    folder, certificates = installed.folder, f"{installed.url}/api/v1/certificates"
    run_walkthrough(
        folder, [*read_walkthrough("docs/api/http.md")[0], 'echo "${volunteer#*: }" > volunteer']
    )
    office = installed.session("coordinator")
    county = office.get(f"{installed.url}/api/v1/volunteers/me").json()["organisation_id"]
    signs = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    office.put(f"{certificates}/issuers/{county}", json=signs).raise_for_status()
    volunteer = requests.Session()
    volunteer.headers["Authorization"] = (folder / "volunteer").read_text().strip()
    today = START.date()
    period = {"from": str(today - timedelta(days=2)), "to": str(today)}
    [certificate] = volunteer.post(certificates, json=period).json()["items"]
    paper = volunteer.get(f"{certificates}/{certificate['number']}.pdf")
    key = volunteer.get(f"{certificates}/keys/{certificate['key_id']}.pem")
    (folder / "paper.pdf").write_bytes(paper.content)
    (folder / "key.pem").write_bytes(key.content)
    output = installed.type("certificate", "check", "paper.pdf", "--key", "key.pem")
    assert output.startswith("GENUINE")


def test_data_is_consistent_and_the_package_holds_only_the_product(installed: Installed) -> None:
    assert "✗" not in installed.type("verify")
    assert "dead-letters" in installed.type("--help")  # it imports each command
    ours = {path.name.partition("-")[0] for path in installed.packages.glob("*")}
    assert "kindhours" in ours
    assert not {"deploy", "services", "shared"} & ours
    inside = {path.name for path in (installed.packages / "kindhours").iterdir()}
    assert inside == {"deploy", "docs", "services", "shared", ".env.example"}
