"""``kindhours run`` follows each setting, refuses it or says that it is not used.

``network.read(settings, lan=...)`` chooses the URL and listen addresses; ``lan`` is the setting
LAN=yes, which serves the office network. The machine's own address is faked as 192.168.1.5.
``unused_settings.notices`` returns the start-up lines about settings that have no effect.
"""

import re

import pytest
import segno

from deploy.local import keys, network, unused_settings
from deploy.local.banner import qr_code_lines
from deploy.local.processes import StartFailed
from deploy.local.service_environment import ENV_EXAMPLE, ROOT


@pytest.fixture(autouse=True)
def office_network(monkeypatch):
    monkeypatch.setattr(network, "own_addresses", lambda: ["192.168.1.5"])


@pytest.mark.parametrize(
    ("values", "lan", "url", "addresses"),
    [
        ({}, False, "http://127.0.0.1:8080", ("127.0.0.1",)),
        ({}, True, "http://192.168.1.5:8080", (network.EVERY_ADDRESS,)),
        ({"HTTP_ADDRESS": "127.0.0.2"}, False, "http://127.0.0.2:8080", ("127.0.0.1", "127.0.0.2")),
        ({"PUBLIC_URL": "https://a.test/"}, False, "https://a.test", ("127.0.0.1",)),
        (
            {"PUBLIC_URL": "https://a.test", "HTTPS_MODE": "acme"},
            True,
            "https://a.test",
            ("127.0.0.1",),
        ),
    ],
)
def test_run_listens_where_the_settings_say(values, lan, url, addresses):
    chosen = network.read(values, lan=lan)
    assert (chosen.url(8080), chosen.listen_addresses) == (url, addresses)


def test_a_public_url_with_this_machines_address_sets_the_port():
    assert network.read({"PUBLIC_URL": "http://192.168.1.5:9000"}, lan=True).port == 9000


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"HTTP_ADDRESS": "office"}, "HTTP_ADDRESS: Must be an IP address"),
        ({"HTTP_ADDRESS": "203.0.113.7"}, "not an address of this machine"),
        ({"HTTP_ADDRESS": "127.0.0.1"}, "LAN=yes serves the local network"),
        ({"PUBLIC_URL": "https://a.test/hours"}, "Must have no path"),
        ({"PUBLIC_URL": "http://[a"}, "PUBLIC_URL: Must be a URL"),
        ({"HTTPS_MODE": "yes"}, "Must be acme or files"),
        ({"HTTPS_MODE": "acme"}, "needs a PUBLIC_URL"),
        ({"HTTPS_MODE": "files", "PUBLIC_URL": "https://a.test"}, "HTTPS_CERTIFICATE: Must name"),
    ],
)
def test_run_refuses_a_setting_that_cannot_work(values, message):
    with pytest.raises(StartFailed, match=message):
        network.read(values, lan=True)


def test_every_setting_is_read_or_reported_as_unused(tmp_path):
    names = set(re.findall(r"(?m)^#? ?([A-Z_]+)=", ENV_EXAMPLE.read_text()))
    lines = unused_settings.notices(dict.fromkeys(names, "x"), tmp_path, creates_example=True)
    reported = set(re.findall(r"[A-Z_]+", " ".join(line.partition("(")[0] for line in lines)))
    files = [
        file for top in ("shared", "services", "deploy") for file in ROOT.glob(f"{top}/**/*.py")
    ]
    not_part_of_run = ("manifests.py", "settings_check.py", "unused_settings.py")
    source = "".join(file.read_text() for file in files if file.name not in not_part_of_run)
    assert {name for name in names - reported if f'"{name}"' not in source} == set()


def test_a_secret_is_reported_as_unused_only_if_it_differs_from_the_stored_one(tmp_path):
    stored = keys.load_or_generate(tmp_path)
    values = {"CASE_KEYS": stored["CASE_KEYS"], "CODE_SECRET": "mine"}
    first, *_ = unused_settings.notices(values, tmp_path, creates_example=True)
    assert first.startswith("not used: CODE_SECRET (the services take their secrets from")
    assert "mine" not in first


def test_the_qr_code_printed_in_the_terminal_encodes_the_url():
    url = "http://192.168.1.5:8080"
    rows = [
        tuple(int(character in dark) for character in line)
        for line in qr_code_lines(url)
        for dark in ("▀█", "▄█")
    ]
    assert rows[:-1] == [tuple(row) for row in segno.make_qr(url).matrix_iter(border=2)]
