"""The road by curl on the API's page, in both languages, on an installation: what it tells to type
is typed, what it shows is what comes. Then the rest of what an installation has to do.

``sleep 60`` moves the services' clock instead, and sends somebody to look from then on whether
hours, roster and message are there; ``sleep 1`` waits for her. ``date -u -d`` reads that clock.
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


def road(page: str) -> tuple[list[str], list[str]]:
    """The commands of the page's road, block by block, and what it shows behind each."""
    text = (ROOT / page).read_text(encoding="utf-8")
    section = next(part for part in text.split("\n## ") if BEGIN in part)
    commands: list[str] = []
    shown: list[str] = []
    for kind, block in BLOCK.findall(section):
        if kind == "sh":
            commands.append(block)
            shown.append("")
        else:
            shown[-1] = block
    return commands, shown


def plain(output: str) -> list[str]:
    """Without what differs from day to day: ids, digits, a day's name around midnight; and without
    the tab by which Excel leaves numbers whole."""
    text = re.sub(
        r"\b[0-9a-f]{24}\b", "ID", output.replace("\r", "").replace("\t", "").replace("\ufeff", "")
    )
    text = re.sub(r"next day |次日 ", "", text.replace("minute credited", "minutes credited"))
    return re.sub(r"\d+", "0", text).splitlines()


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installed]:
    """`kindhours run`, with its data in ``var`` of the folder the road is walked in."""
    folder = tmp_path_factory.mktemp("api")
    clock = RehearsalClock(folder / "clock.json", START)
    (folder / "look.py").write_text(LOOK)
    programs = install(tmp_path_factory.mktemp("installed"))
    with Installed(programs, folder, KINDHOURS_CLOCK_FILE=str(clock.path)) as running:
        yield running


def walk(folder: Path, commands: list[str]) -> tuple[str, float]:
    """What the commands print, and the seconds from the check-out to all that comes of it."""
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
    seen, answered = (float((folder / name).read_text()) for name in ("seen", "checked_out"))
    return ran.stdout, seen - answered


@pytest.mark.parametrize("page", ["docs/api/http.md", "docs/api/http.zh.md"])
def test_the_road_by_curl_shows_what_the_page_shows_within_a_second(
    installed: Installed, page: str
) -> None:
    commands, shown = road(page)
    assert len(commands) > 5
    quickest = inf
    for _ in range(WALKS):  # a machine with much else to do may miss the second now and then
        printed, seconds = walk(installed.folder, commands)
        assert re.search(r'"minutes":[12],', printed)
        for command, expected, came in zip(commands, shown, printed.split("\x1e"), strict=True):
            assert plain(came) == plain(expected), command
        quickest = min(quickest, seconds)
        if quickest <= A_SECOND:
            return
    assert quickest <= A_SECOND


def test_the_pages_speak_both_languages(installed: Installed) -> None:
    for language, words in (("zh-CN", "近期志愿活动"), ("en", "Volunteering near you")):
        page = requests.get(installed.url, headers={"Accept-Language": language}, timeout=10)
        assert words in page.text
        for asset in re.findall(r'(?:href|src)="(/assets/[^"]+)"', page.text):
            assert requests.get(installed.url + asset, timeout=10).ok, asset


def test_a_list_comes_in_by_a_mapping_that_is_installed_too(installed: Installed) -> None:
    (installed.folder / "theirs.csv").write_text(
        "VOLLONGID,FIRSTNAME,SURNAME,GENDER,DOB,MOBILE,EMAIL,SENDEMAILS\n"
        "v1,Ann,Lee,Female,1980-02-01,7400123456,,no\n"
    )
    who = installed.sign_in("coordinator")
    said = installed.type(
        "import", "volunteers", "theirs.csv", "--mapping", "teamkinetic-volunteers",
        KINDHOURS_PHONE=who["phone"], KINDHOURS_PASSWORD=who["password"],
    )  # fmt: skip
    assert said.startswith("1 row imported")


def test_a_certificate_is_made_and_stands_without_a_network(installed: Installed) -> None:
    folder, certificates = installed.folder, f"{installed.url}/api/v1/certificates"
    walk(folder, [*road("docs/api/http.md")[0], 'echo "${volunteer#*: }" > volunteer'])
    office = installed.session("coordinator")
    county = office.get(f"{installed.url}/api/v1/volunteers/me").json()["organisation_id"]
    signs = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    office.put(f"{certificates}/issuers/{county}", json=signs).raise_for_status()
    hers = requests.Session()
    hers.headers["Authorization"] = (folder / "volunteer").read_text().strip()
    today = START.date()
    period = {"from": str(today - timedelta(days=2)), "to": str(today)}
    [made] = hers.post(certificates, json=period).json()["items"]
    paper = hers.get(f"{certificates}/{made['number']}.pdf")
    key = hers.get(f"{certificates}/keys/{made['key_id']}.pem")
    (folder / "paper.pdf").write_bytes(paper.content)
    (folder / "key.pem").write_bytes(key.content)
    said = installed.type("certificate", "check", "paper.pdf", "--key", "key.pem")
    assert said.startswith("GENUINE")


def test_everything_adds_up_and_the_package_holds_only_itself(installed: Installed) -> None:
    assert "✗" not in installed.type("verify")
    assert "dead-letters" in installed.type("--help")  # it imports each command
    ours = {path.name.partition("-")[0] for path in installed.packages.glob("*")}
    assert "kindhours" in ours
    assert not {"deploy", "services", "shared"} & ours
    inside = {path.name for path in (installed.packages / "kindhours").iterdir()}
    assert inside == {"deploy", "docs", "services", "shared", ".env.example"}
