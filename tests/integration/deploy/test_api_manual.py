"""Run the curl commands of the API manual and the README in both languages, and check the output.

Further tests check the rest of the installed package. ``sleep 60`` advances the services' clock
instead of waiting, and starts polling for the hours, roster and message; ``sleep 1`` waits for that
poll. ``date -u -d`` reads the same clock.

``installed`` is Kindhours running from its built wheel, and ``installed.type`` runs a `kindhours`
command and returns the output.
"""

import json
import re
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import requests

from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.service_environment import ROOT
from tests.integration.deploy import generated_client
from tests.integration.deploy.installed import Installed, install
from tests.support.moments import START

pytestmark = pytest.mark.system

WALKTHROUGH_MARKER = "get() {"
BLOCK = re.compile(r"^```(sh|text)\n(.*?)^```", re.DOTALL | re.MULTILINE)
SHELL_REPLACEMENTS = """
date() {
    [ "$1 ${2:-}" = "-u -d" ] || { command date "$@"; return; }
    local offset
    offset=$(python3 -c 'import json
print("%+d" % json.load(open("clock.json"))["offset_seconds"])')
    command date -u -d "$3 $offset seconds" "$4"
}
sleep() {
    if [ "$1" -lt 60 ]; then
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
    python3 poll.py "$url" "$volunteer" "$organiser" "$shift" &
}
"""
POLLING_SCRIPT = """
import csv, io, json, sys, time, urllib.request
url, volunteer, organiser, shift = sys.argv[1:]

def read(path, who):
    name, value = who.split(": ")
    request = urllib.request.Request(url + path, headers={name: value})
    return urllib.request.urlopen(request, timeout=5).read().decode("utf-8-sig")

def present():
    # The volunteer's roster row ends with the credited time.
    lines = list(csv.reader(io.StringIO(
        read(f"/rosters/export?format=csv&shift_id={shift}", organiser))))
    return lines[1][-1] not in ("", "0")

unmet = [
    lambda: json.loads(read("/hours/me", volunteer))["minutes"] > 0,
    lambda: json.loads(read("/hours/me/statement", volunteer))["items"],
    present,
    lambda: any(item["kind"] == "hours_credited"
                for item in json.loads(read("/messages", volunteer))["items"]),
]
until = time.time() + 30
while unmet and time.time() < until:
    time.sleep(0.02)
    unmet = [condition for condition in unmet if not condition()]
"""


def read_walkthrough(page: str) -> tuple[list[str], list[str]]:
    """Return the walkthrough's commands and their documented output, block by block."""
    text = (ROOT / page).read_text(encoding="utf-8")
    section = next(part for part in text.split("\n## ") if WALKTHROUGH_MARKER in part)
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
    (folder / "poll.py").write_text(POLLING_SCRIPT)
    programs = install(tmp_path_factory.mktemp("installed"))
    with Installed(programs, folder, KINDHOURS_CLOCK_FILE=str(clock.path)) as running:
        yield running


def run_walkthrough(folder: Path, commands: list[str]) -> str:
    """Return the commands' output, with a record separator (0x1e) between the blocks."""
    script = "set -euo pipefail\n" + SHELL_REPLACEMENTS + "printf '\\036'\n".join(commands)
    result = subprocess.run(
        ["bash", "-c", script],
        cwd=folder,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


@pytest.mark.parametrize("page", ["docs/api/http.md", "docs/api/http.zh.md"])
def test_the_curl_walkthrough_prints_the_documented_output(installed: Installed, page: str) -> None:
    commands, documented = read_walkthrough(page)
    assert len(commands) > 5
    printed = run_walkthrough(installed.folder, commands)
    assert re.search(r'"minutes":[12],', printed)
    for command, expected, printed_block in zip(
        commands, documented, printed.split("\x1e"), strict=True
    ):
        assert normalise(printed_block) == normalise(expected), command


@pytest.mark.parametrize("page", ["README.md", "README.zh.md"])
def test_the_readmes_commands_credit_the_documented_minutes(
    installed: Installed, page: str
) -> None:
    [commands], [documented] = read_walkthrough(page)
    preparation, last_command = commands.split("sleep 2\n")
    poll = f"""
        for attempt in $(seq 100); do
            minutes=$({last_command})
            [[ $minutes = [1-9]* ]] && break
            command sleep 0.2
        done
        echo "$minutes"
    """
    printed = run_walkthrough(installed.folder, [preparation + poll])
    assert int(printed) >= int(documented)  # the clock also runs between the requests


def test_a_generated_client_runs_publish_to_roster(
    installed: Installed, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    generated_client.generate(installed.url, tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    path = installed.folder / "clock.json"  # the walkthrough may have advanced it
    offset = timedelta(seconds=json.loads(path.read_text())["offset_seconds"])
    clock = RehearsalClock(path, datetime.now(UTC) + offset)
    organiser = installed.session("organiser").get(f"{installed.url}/api/v1/volunteers/me").json()
    [line] = generated_client.publish_to_roster(
        installed.url,
        (installed.sign_in("organiser"), installed.sign_in("volunteer")),
        organiser["organisation_id"],
        clock.now(),
        clock.move_to,
    )
    assert (line.name, line.status) == ("王小梅", "accepted")
    assert line.minutes_credited == 5


def test_the_reference_page_needs_only_the_installation(installed: Installed) -> None:
    page = requests.get(f"{installed.url}/api/docs", timeout=10).text
    assert '"url": "/api/openapi.json"' in page
    assets = re.findall(r'(?:href|src)="([^"]+)"', page)
    assert assets
    assert all(requests.get(installed.url + asset, timeout=10).ok for asset in assets)


def test_pages_are_served_in_both_languages(installed: Installed) -> None:
    for language, heading in (("zh-CN", "近期志愿活动"), ("en", "Volunteering near you")):
        page = requests.get(installed.url, headers={"Accept-Language": language}, timeout=10)
        assert heading in page.text
        for asset in re.findall(r'(?:href|src)="(/assets/[^"]+)"', page.text):
            assert requests.get(installed.url + asset, timeout=10).ok, asset


def test_an_import_uses_a_mapping_from_the_installed_package(installed: Installed) -> None:
    (installed.folder / "theirs.csv").write_text(
        "VOLLONGID,FIRSTNAME,SURNAME,GENDER,DOB,MOBILE,EMAIL,SENDEMAILS\n"
        "v1,Ann,Lee,Female,1980-02-01,7400123456,,no\n"
    )
    credentials = installed.sign_in("coordinator")
    output = installed.type(
        "import", "volunteers", "theirs.csv", "--mapping", "teamkinetic-volunteers",
        KINDHOURS_PHONE=credentials["phone"], KINDHOURS_PASSWORD=credentials["password"],
    )  # fmt: skip
    assert output.startswith("1 row imported")


def test_a_certificate_is_issued_and_verified_offline(installed: Installed) -> None:
    folder, certificates = installed.folder, f"{installed.url}/api/v1/certificates"
    run_walkthrough(
        folder, [*read_walkthrough("docs/api/http.md")[0], 'echo "${volunteer#*: }" > volunteer']
    )
    office = installed.session("coordinator")
    county = office.get(f"{installed.url}/api/v1/volunteers/me").json()["organisation_id"]
    signatories = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    office.put(f"{certificates}/issuers/{county}", json=signatories).raise_for_status()
    volunteer = requests.Session()
    volunteer.headers["Authorization"] = (folder / "volunteer").read_text().strip()
    today = START.date()
    period = {"from": str(today - timedelta(days=2)), "to": str(today)}
    [certificate] = volunteer.post(certificates, json=period).json()["items"]
    pdf = volunteer.get(f"{certificates}/{certificate['number']}.pdf")
    key = volunteer.get(f"{certificates}/keys/{certificate['key_id']}.pem")
    (folder / "paper.pdf").write_bytes(pdf.content)
    (folder / "key.pem").write_bytes(key.content)
    output = installed.type("certificate", "check", "paper.pdf", "--key", "key.pem")
    assert output.startswith("GENUINE")


def test_data_is_consistent_and_the_package_holds_only_the_product(installed: Installed) -> None:
    assert "✗" not in installed.type("verify")
    assert "dead-letters" in installed.type("--help")  # it imports each command
    packages = {path.name.partition("-")[0] for path in installed.packages.glob("*")}
    assert "kindhours" in packages
    assert not {"deploy", "services", "shared"} & packages
    inside = {path.name for path in (installed.packages / "kindhours").iterdir()}
    assert inside == {"deploy", "docs", "services", "shared", ".env.example", "CHANGELOG.md"}
