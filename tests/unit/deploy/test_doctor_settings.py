"""``doctor`` names bad settings, whatever the servers' state."""

import pytest
from click.testing import CliRunner

from deploy.commands import doctor
from tests.support.proxies import clear_way_out


@pytest.fixture
def run(monkeypatch):
    clear_way_out(monkeypatch)
    monkeypatch.setattr(doctor, "get_endpoints", lambda: None)
    monkeypatch.setattr(doctor, "run_checks", lambda _: [])

    def with_settings(text):
        given = dict(pair.split("=") for pair in f"PUBLIC_URL= SECURITY_BASELINE=1 {text}".split())
        return CliRunner().invoke(doctor.command, env=given)

    return with_settings


@pytest.mark.parametrize(
    "settings",
    [
        "SECURITY_BASELINE=yse",
        "SECURITY_BASLINE=yes SECURITY_BASELINE=",
        "admin_network=10.0.0.0/8",
        "STAFF_IDLE_MINUTES=30m LOG_RETENTION_DAYS=3 ADMIN_NETWORKS=office",
        "SSL_CERT_FILE=/missing.pem",
        "TRUSTED_PROXIES=127.0.0 HTTPS_PROXY=socks5://127.0.0.1:1",
        "ADMIN_NETWORKS=::1,10.0.0.0/24 TRUSTED_PROXIES=10.0.0.5",
    ],
)
def test_each_bad_setting_is_named(run, settings):
    result = run(settings)
    assert result.exit_code == 1
    assert all(pair.partition("=")[0] in result.output for pair in settings.split())


def test_good_settings_add_no_line(run):
    result = run("ADMIN_NETWORKS=::1,10.1.0.0/24 TRUSTED_PROXIES=10.0.0.5")
    assert (result.exit_code, result.output) == (0, "")
