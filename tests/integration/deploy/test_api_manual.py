"""Run the curl commands of the API manual and the README in both languages, and check the output.

Further tests check the rest of the installed package. ``sleep 60`` advances the services' clock
instead of waiting. ``date -u -d`` reads the same clock.

``installed`` is Kindhours running from its built wheel, and ``installed.type`` runs a `kindhours`
command and returns the output.
"""

import json
import re
import shlex
import socket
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
unset KINDHOURS_DATA
date() {
    [ "$1 ${2:-}" = "-u -d" ] || { command date "$@"; return; }
    local offset
    offset=$(python3 -c 'import json
print("%+d" % json.load(open("clock.json"))["offset_seconds"])')
    command date -u -d "$3 $offset seconds" "$4"
}
sleep() {
    if [ "$1" != 60 ]; then
        command sleep "$1"
        return
    fi
    python3 - "$1" <<'MOVE'
import json, pathlib, sys
clock, fresh = pathlib.Path("clock.json"), pathlib.Path("clock.new")
fresh.write_text(json.dumps({"offset_seconds":
    json.loads(clock.read_text())["offset_seconds"] + int(sys.argv[1])}))
fresh.replace(clock)
MOVE
}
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
    programs = install(tmp_path_factory.mktemp("installed"))
    settings = {"KINDHOURS_CLOCK_FILE": str(clock.path), "WEBHOOK_ALLOWED_NETWORKS": "127.0.0.1"}
    with Installed(programs, folder, **settings) as running:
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
    printed = run_walkthrough(installed.folder, [commands])
    assert int(printed) >= int(documented)  # the clock also runs between the requests


def test_the_readmes_commands_find_a_packages_data_folder(
    installed: Installed, tmp_path: Path
) -> None:
    (tmp_path / "kindhours").symlink_to(installed.folder / "var")
    (tmp_path / "clock.json").symlink_to(installed.folder / "clock.json")
    [commands], [documented] = read_walkthrough("README.md")
    commands = commands.replace("欧阳春岚", "上官秋禾")  # the other test has added her
    printed = run_walkthrough(tmp_path, [f"XDG_DATA_HOME={shlex.quote(str(tmp_path))}\n{commands}"])
    assert int(printed) >= int(documented)


@pytest.mark.parametrize("suffix", [".md", ".zh.md"])
def test_the_documented_requests_create_a_key_and_a_webhook(
    installed: Installed, suffix: str
) -> None:
    def read_block(page: str) -> str:
        blocks = BLOCK.findall((ROOT / f"docs/api/{page}{suffix}").read_text(encoding="utf-8"))
        return str([block for kind, block in blocks if kind == "sh"][-1])

    sign_in = read_walkthrough(f"docs/api/http{suffix}")[0][0]
    with socket.socket() as receiver:
        receiver.bind(("127.0.0.1", 0))
        address = f"http://127.0.0.1:{receiver.getsockname()[1]}"
        webhook = read_block("webhooks").replace("https://receiver.example.org", address)
        remove = """
            id=$(curl -s $url/webhooks -H "$administrator" | get '["items"][0]["endpoint_id"]')
            curl -sf -X DELETE $url/webhooks/$id -H "$administrator"
        """
        script = f'{sign_in}{read_block("keys")}{webhook}echo "$secret"\n{remove}'
        code, secret = run_walkthrough(installed.folder, [script]).split()
    assert code == "330603100"
    assert secret.startswith("whsec_")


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
