"""One installation, tested in order: set-up, first day, faults, upgrades and a new server.

``lab`` is a closed network of Linux namespaces with a test certificate authority (Pebble) and a
shared folder, ``lab.media``. ``server`` is a host that boots systemd, ``server.sh`` runs a shell
command on it, and ``phone`` is a visitor's host. ``state`` carries the volunteer's browser page and
the published shifts from test to test. The new server stands in a government ``cloud``.

``make system`` leaves out the steps marked ``drill``, so no unmarked step may depend on one.

``TRACES`` lists whatever an installation leaves on a server. ``releases.derive`` builds a bundle
with another version and one more migration, and returns its upgrade command. That migration pauses
while the file ``hold`` exists in the shared folder.
"""

import os
import re
import shutil
import subprocess
import sys
import time
from datetime import timedelta

import pytest

from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from shared.contracts.catalogue import SERVICES
from shared.version import VERSION
from tests.browser.browser_sessions import reload_until
from tests.installation import first_day, releases
from tests.installation.cloud import Cloud
from tests.installation.conftest import DOMAIN, SERVER, SPARE
from tests.installation.hosts import PATH, run
from tests.support.moments import START
from tests.support.proxies import PASSWORD as PROXY_PASSWORD

pytestmark = pytest.mark.timeout(1200)
URL = f"https://{DOMAIN}"
INSTALL = "/root/bundle/kindhours install"
PEBBLE = "--acme-directory https://acme.test:14000/dir --acme-ca /media/office.pem"
BACKUPS, SECRETS = "/var/backups/kindhours", "/root/secrets.env"
TRACES = (
    "ls -d /opt/kindhours /var/lib/kindhours /var/backups/kindhours /etc/kindhours "
    "/usr/local/bin/kindhours /etc/systemd/system/kindhours.service "
    "/etc/systemd/system/*.wants/kindhours.service || getent passwd kindhours"
)


@pytest.fixture(scope="module")
def clock(lab):
    return RehearsalClock(lab.media / "clock.json", START)


@pytest.fixture(scope="module")
def state():
    """What earlier steps leave for later ones."""
    return {"shifts": []}


@pytest.fixture
def report(capsys, record_property, server):
    """Return a function that prints and records how long a step took."""

    def duration(name, started):
        memory = "2 GB" if server.has_memory_limit else "unlimited memory"
        text = f"{time.monotonic() - started:.0f} s ({memory}, load {os.getloadavg()[0]:.1f})"
        record_property(name, text)
        with capsys.disabled():
            sys.stderr.write(f"\n{name}: {text}\n")

    return duration


def refusal(server, command):
    """Run a command that must fail with one line of error, and return that line."""
    result = server.sh(command, check=False)
    assert result.returncode == 1, result.stdout + result.stderr
    [line] = result.stderr.splitlines()
    return line


def use_clock(server):
    """Make the services on this server read the test's clock."""
    setting = "KINDHOURS_CLOCK_FILE=/media/clock.json"
    server.sh(f"mkdir /etc/kindhours; echo {setting} > /etc/kindhours/kindhours.env")


def fetch(lab, phone, *arguments):
    command = ("curl", "-sf", "-m", "10", "--cacert", lab.media / "roots.pem", *arguments)
    return run(*phone.enter, *command, check=False)


def wait_until_serving(lab, phone):
    def is_serving():
        return not any(fetch(lab, phone, f"{URL}/{name}/readyz").returncode for name in SERVICES)

    wait_for(is_serving, "every service", seconds=300)


def verify(server):
    """Events may still be on their way, so only the last attempt counts."""
    deadline = time.monotonic() + 180
    while server.sh("kindhours verify", check=time.monotonic() > deadline).returncode:
        time.sleep(2)


def publish(state, clock):
    """Publish one more activity, which no later step may lose."""
    start = clock.now() + timedelta(days=3 + len(state["shifts"]))
    state["shifts"].append(first_day.publish(state["volunteer"], start))


def assert_whole(server, state):
    """The volunteer sees her hours and every published activity, and the data is consistent."""
    reload_until(state["volunteer"], "/hours", first_day.TITLE, seconds=60)
    assert {*state["shifts"]} <= first_day.listed_shifts(state["volunteer"])
    verify(server)


def installed(server):
    """Describe the release in use, the process that runs it and what an upgrade may leave."""
    return server.sh(
        "kindhours --version; systemctl show -p MainPID kindhours; "
        f"ls /opt/kindhours /opt/kindhours/releases {BACKUPS}"
    ).stdout


def assert_old_release_is_back(lab, server, phone, state):
    wait_until_serving(lab, phone)
    assert server.sh("kindhours --version").stdout.split()[:2] == ["kindhours", VERSION]
    assert not list(server.path("/var/lib/kindhours").glob("upgrade-*"))
    assert_whole(server, state)


@pytest.mark.parametrize("port", ["80", "443"])
def test_the_installer_names_a_port_in_use_and_installs_nothing(server, port):
    with subprocess.Popen([*server.enter, sys.executable, "-m", "http.server", port]) as other:
        try:
            wait_for(lambda: f":{port} " in server.sh("ss -ltn").stdout, "the other server")
            line = refusal(server, f"{INSTALL} --domain {DOMAIN} {PEBBLE}")
        finally:
            other.terminate()
    assert f"port {port} is in use" in line
    assert server.sh(TRACES, check=False).stdout == ""


def test_the_installer_reports_too_little_disk_and_installs_nothing(server):
    server.resize_disk("500m")
    line = refusal(server, f"{INSTALL} --domain {DOMAIN} {PEBBLE}")
    server.resize_disk("8g")
    assert "too little disk space in /var/lib" in line
    assert server.sh(TRACES, check=False).stdout == ""


@pytest.mark.parametrize(
    ("domain", "cause"),
    [
        ("unknown.test", "unknown.test has no address in DNS"),
        ("elsewhere.test", "points to 10.77.0.2, which is another server"),
        ("unreachable.test", "no certificate was issued for unreachable.test"),  # after starting
    ],
)
def test_a_domain_that_leads_elsewhere_leaves_nothing_installed(server, domain, cause):
    assert cause in refusal(server, f"{INSTALL} --domain {domain} {PEBBLE}")
    assert server.sh(TRACES, check=False).stdout == ""


def test_one_command_leads_to_the_set_up_page(lab, server, phone, clock, state, report):
    use_clock(server)
    started = time.monotonic()
    output = server.sh(f"{INSTALL} --domain {DOMAIN} {PEBBLE}").stdout
    [link] = re.findall(rf"{URL}/setup\?token=\S+", output)
    assert "f-federation" in fetch(lab, phone, link).stdout
    report("fresh server to set-up page", started)
    state["link"] = link
    redirect = fetch(lab, phone, "-i", f"http://{DOMAIN}/help").stdout
    assert f"Location: {URL}/help" in redirect
    owners = server.sh("ps -o user:20= -C caddy,nginx,mongod,beam.smp").stdout.split()
    assert set(owners) == {"kindhours"}
    public = server.sh("ss -Hltn | awk '{print $4}' | grep -v -e ^127 -e '^.::1.:'").stdout
    assert sorted(public.split()) == ["*:443", "*:80"]


def test_a_volunteer_registers_checks_in_and_sees_her_hours(server, browser, clock, state):
    office, volunteer = (first_day.new_page(browser, URL) for _ in range(2))
    first_day.set_up_office(office, state["link"])
    shift_id = first_day.publish(office, clock.now() + timedelta(minutes=10))
    first_day.register_and_sign_up(volunteer)
    assert first_day.scan(volunteer, office, shift_id, "签到").startswith(f"{URL}/")
    clock.move_to(clock.now() + timedelta(minutes=50))
    first_day.scan(volunteer, office, shift_id, "签退")
    reload_until(volunteer, "/hours", first_day.TITLE, seconds=60)
    # She stayed about 50 minutes. Her first ten count too: the grace before a shift is 15.
    assert re.search(r"5\d\s*分钟", volunteer.locator("main .duration").inner_text())
    assert volunteer.evaluate("isSecureContext")
    office.context.close()
    state["volunteer"] = volunteer
    verify(server)


def test_the_installed_wheels_suit_the_oldest_supported_glibc(server):
    tags = server.sh("cat /opt/kindhours/current/.venv/lib/python3.??/site-packages/*/WHEEL").stdout
    assert max(map(int, re.findall(r"manylinux_2_(\d+)", tags))) <= 28


def test_a_backup_into_a_closed_folder_says_what_to_do(server):
    server.sh("mkdir -m 700 /root/closed")
    for target in ("/root/closed", "/root/closed/file", "/etc"):
        line = server.sh(f"kindhours backup {target}", check=False).stderr.strip().splitlines()[-1]
        assert "the user kindhours, who may not write to" in line
        assert line.endswith("kindhours backup - > FILE")


def test_installing_again_changes_nothing(server):
    pid = "systemctl show -p MainPID kindhours; cat /etc/kindhours/kindhours.env"
    before = server.sh(pid).stdout
    assert "This installation is set up" in server.sh(f"{INSTALL} --domain {DOMAIN}").stdout
    line = refusal(server, f"{INSTALL} --domain elsewhere.test {PEBBLE}")
    assert f"already installed for {URL}" in line
    assert server.sh(pid).stdout == before


@pytest.mark.drill
def test_it_serves_again_after_a_power_cut(lab, server, phone, state, report):
    server.cut_power()
    started = time.monotonic()
    server.boot()
    wait_until_serving(lab, phone)
    report("power cut to serving", started)
    reload_until(state["volunteer"], "/hours", first_day.TITLE)
    verify(server)


@pytest.mark.drill
def test_it_serves_again_after_every_process_is_killed(lab, server, phone, clock, state, report):
    publish(state, clock)
    started = time.monotonic()
    server.sh("systemctl kill --signal=KILL kindhours")
    wait_until_serving(lab, phone)
    report("killed to serving", started)
    assert_whole(server, state)


@pytest.mark.drill
def test_a_blocked_broker_is_reported_and_loses_no_event(server, clock, state):
    """This precedes the full disk, after which the broker may log nothing until it restarts."""
    log = server.path("/var/lib/kindhours/logs/rabbitmq.log")
    alarms = log.read_text().count("alarm set")

    def keep_below_the_brokers_limit():  # MongoDB may delete a journal file of 100 MB at any time
        if shutil.disk_usage(server.path("/var/lib")).free > 45_000_000:
            server.leave_free(45_000_000)

    def has_alarm():
        keep_below_the_brokers_limit()
        return log.read_text().count("alarm set") > alarms

    def is_reported():
        keep_below_the_brokers_limit()
        return "blocked" in server.sh("kindhours doctor", check=False).stdout

    wait_for(has_alarm, "the broker's alarm")
    publish(state, clock)
    wait_for(is_reported, "the doctor's report", seconds=180)
    assert server.sh("kindhours verify", check=False).returncode == 1
    server.resize_disk("8g")
    assert_whole(server, state)


@pytest.mark.drill
def test_it_serves_again_after_a_full_disk(lab, server, phone, clock, state, report):
    def does_a_full_disk_stop_it():
        """A server that deletes a file meanwhile leaves MongoDB room to start again at once."""
        server.leave_free(0)
        if "No space left" not in server.sh("echo x | cat > /var/lib/probe", check=False).stderr:
            return False
        server.sh("pkill -KILL -x mongod", check=False)  # as at its next write to a new block
        return fetch(lab, phone, f"{URL}/hours/readyz").returncode

    wait_for(does_a_full_disk_stop_it, "the outage")
    assert server.sh("kindhours doctor", check=False).returncode == 1
    server.resize_disk("8g")
    started = time.monotonic()
    wait_until_serving(lab, phone)
    report("free disk to serving", started)
    publish(state, clock)
    assert_whole(server, state)


def test_a_missing_nightly_backup_is_written_automatically(lab, server, clock, state):
    """The schedule follows the real clock, so the test removes the backup of this night."""
    publish(state, clock)
    folder = server.path(BACKUPS)
    wait_for(lambda: any(folder.glob("*.kindhours")), "the first backup", seconds=180)
    server.sh(f"rm {BACKUPS}/*.kindhours")
    wait_for(lambda: any(folder.glob("*.kindhours")), "the backup", seconds=180)
    backup = max(folder.glob("*.kindhours"))
    server.sh("kindhours secrets export - > /root/secrets.env")
    for file, name in ((backup, "last-night.kindhours"), (server.path(SECRETS), "secrets.env")):
        shutil.copyfile(file, lab.media / name)
        (lab.media / name).chmod(0o600)  # the service's user cannot open it
    server.sh(f"kindhours restore --check --secrets {SECRETS} /media/last-night.kindhours")
    (lab.media / "secrets.env").write_text(first_day.download_secrets(state["volunteer"]))
    state["backed up"] = [*state["shifts"]]


@pytest.mark.drill
def test_an_upgrade_is_refused_before_anything_changes(server):
    before = installed(server)
    older = releases.derive(server, "older", "0.3.9")
    assert f"older than the installed {VERSION}" in refusal(server, older)
    damaged = releases.derive(server, "damaged", "98.0.0")
    server.leave_free(400_000_000)
    assert "too little disk space in /var/lib" in refusal(server, damaged)
    server.resize_disk("8g")
    releases.replace(server.path("/root/damaged/LICENSE"), "")
    assert "the bundle is damaged: LICENSE" in refusal(server, damaged)
    assert "could not reach the servers' channel" in refusal(server, "kindhours upgrade")
    assert installed(server) == before


@pytest.mark.drill
def test_a_power_cut_in_a_migration_brings_the_old_release_back(lab, server, phone, clock, state):
    state["faulty"] = releases.derive(server, "faulty", "98.0.0", releases.DELETE_JOURNALS)
    publish(state, clock)
    (lab.media / "hold").touch()
    upgrade = server.spawn(*server.command(state["faulty"]), env={"PATH": PATH})
    is_migrating = server.path(releases.MIGRATED).exists
    wait_for(lambda: is_migrating() or upgrade.poll() is not None, "the migration", seconds=600)
    assert "another installation or upgrade is in progress" in refusal(server, state["faulty"])
    assert "an upgrade is in progress" in refusal(server, "kindhours verify")
    server.cut_power()
    (lab.media / "hold").unlink()
    server.boot()
    assert_old_release_is_back(lab, server, phone, state)


@pytest.mark.drill
def test_an_upgrade_that_loses_hours_is_undone(lab, server, phone, clock, state, report):
    publish(state, clock)
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    upgrade = server.spawn(*server.command(state["faulty"]), env={"PATH": PATH}, **options)
    assert any("stopping Kindhours" in line for line in upgrade.stdout), upgrade.stderr.read()
    started = time.monotonic()
    assert any("verifying the migrated" in line for line in upgrade.stdout), upgrade.stderr.read()
    listeners = server.sh("ss -Hltn | awk '{print $4}'").stdout.split()
    # The new release is tried on a loopback address, where no visitor reaches it.
    assert "127.0.0.2:443" in listeners
    assert all(address.startswith(("127.", "[::1]")) for address in listeners)
    assert fetch(lab, phone, URL).returncode
    [line] = upgrade.communicate()[1].splitlines()
    report("outage of a failed upgrade", started)
    assert upgrade.returncode == 1
    assert f"Kindhours {VERSION} is back with its data" in line
    assert "the migrated data fails `kindhours verify`" in line
    assert "98.0.0" not in installed(server)
    assert_old_release_is_back(lab, server, phone, state)


def test_an_upgrade_installs_the_release_and_patched_servers(server, clock, state, report):
    newer = releases.derive(server, "newer", "99.0.0")
    mirror, caddy = releases.make_channel(server, "caddy")
    # An upgrade keeps only the previous release, so it must delete this older one.
    server.sh("mkdir /opt/kindhours/releases/0.0.1")
    started = time.monotonic()
    output = server.sh(f"CONDA_CHANNEL_ALIAS={mirror} {newer}").stdout
    report("upgrade", started)
    assert re.search(rf"updated caddy \S+ → {caddy}", output)
    [backup] = re.findall(rf"{BACKUPS}/\S+\.kindhours", output)
    server.sh(f"kindhours restore --check {backup}")
    assert "/releases/99.0.0-" in server.sh("ps -o args= -C caddy").stdout
    kept = server.sh("ls /opt/kindhours/releases").stdout.split()
    assert [name.partition("-")[0] for name in kept] == [VERSION, "99.0.0"]
    publish(state, clock)
    assert_whole(server, state)
    before = installed(server)
    # Only the remembered mirror can be reached.
    assert "the servers are current" in server.sh("kindhours upgrade").stdout
    assert installed(server) == before


def test_uninstalling_leaves_only_the_data(server):
    server.sh("kindhours uninstall")
    # The last line is the service's user, which stays too.
    left = server.sh(TRACES, check=False).stdout.splitlines()[:-1]
    assert left == ["/etc/kindhours", BACKUPS, "/var/lib/kindhours"]
    assert "was not installed here" in refusal(server, "/root/bundle/kindhours upgrade")


@pytest.fixture(scope="module")
def cloud(lab, server):
    server.cut_power()
    return Cloud(lab, server)


def test_last_nights_backup_is_restored_on_a_new_server(lab, cloud, phone, state, report):
    spare = lab.server("spare", SPARE)
    use_clock(spare)
    spare.sh("cat >> /etc/kindhours/kindhours.env", input=cloud.settings)
    started = time.monotonic()
    output = spare.sh(f"{cloud.shell} {INSTALL} --domain {DOMAIN} --behind-proxy {SERVER}").stdout
    assert "to port 8080 of this server" in output
    assert PROXY_PASSWORD not in output
    spare.sh("systemctl stop kindhours")
    spare.sh("kindhours restore --secrets /media/secrets.env /media/last-night.kindhours")
    spare.sh("systemctl start kindhours")
    wait_until_serving(lab, phone)
    report("fresh server to restored office", started)
    state["doctor"] = spare.sh("kindhours doctor", check=False).stdout
    assert "sends nothing" in state["doctor"]
    spare.sh("kindhours live confirm")
    state["shifts"] = state["backed up"]
    first_day.sign_in(state["volunteer"])
    assert_whole(spare, state)
    state["spare"] = spare


def test_doctor_names_what_a_default_proxy_gets_wrong(state):
    warnings = re.findall(r"(?m)^Warning +([^:]+):", state["doctor"])
    assert {"Client address", "Scheme", "Upload size"} <= {*warnings}, state["doctor"]
    assert "HTTPS certificate: The expiry date is" in state["doctor"]


def test_an_sms_and_a_backup_leave_through_the_proxy(cloud, browser, state):
    office = state["office"] = first_day.new_page(browser, URL)
    first_day.sign_in(office, first_day.ADMINISTRATOR)
    assert "发送失败" not in first_day.send_test_sms(office)
    assert [f"+86{first_day.ADMINISTRATOR}"] in [text["PhoneNumberSet"] for text in cloud.sms.texts]

    def back_up():  # refused while the scheduled one runs
        return state["spare"].sh("kindhours backup --nightly", check=False).returncode == 0

    wait_for(lambda: cloud.backups() or back_up(), "the copy", seconds=180)
    assert cloud.backups()


def test_a_volunteer_registers_and_checks_in_while_the_way_out_is_down(
    cloud, browser, clock, state
):
    cloud.way_out.stop()
    office, volunteer = state["office"], first_day.new_page(browser, URL)
    assert "出口代理没有应答" in first_day.send_test_sms(office)
    shift_id = first_day.publish(office, clock.now() + timedelta(minutes=10), "河道巡查")
    first_day.register_and_sign_up(volunteer, "陈桂芳", "13857300003", "河道巡查")
    assert first_day.scan(volunteer, office, shift_id, "签到").startswith(f"{URL}/")
    logs = state["spare"].sh("journalctl -t kindhours; cat /var/lib/kindhours/logs/*.log").stdout
    assert PROXY_PASSWORD not in logs + state["doctor"]


@pytest.mark.drill
def test_an_upgrade_is_refused_if_the_data_already_fails_verification(state):
    spare = state["spare"]
    script = f"""
import json, pymongo
uri = json.load(open("/var/lib/kindhours/run.json"))["mongo_uri"]
database = pymongo.MongoClient(uri)["kindhours_hours"]
{releases.DELETE_JOURNALS}
"""
    spare.sh("/opt/kindhours/current/.venv/bin/python -", input=script)
    before = installed(spare)
    line = refusal(spare, releases.derive(spare, "newer", "99.0.0"))
    assert "the data already fails `kindhours verify`" in line
    assert installed(spare) == before
