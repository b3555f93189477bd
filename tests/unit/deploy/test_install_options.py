"""The installer's handling of its options, certificate files and the settings file.

The keyword arguments of ``planned`` are the options of ``kindhours install``: ``plain_http`` is
``--plain-http``. The setting HTTPS_MODE is "acme" (obtain a certificate automatically, the
default), "files" (use the given certificate) or "" (no HTTPS).
"""

from datetime import UTC, datetime, timedelta

import pytest

from deploy import layout
from deploy.install import domain, plan, settings_file, way_out
from deploy.install.errors import InstallError
from deploy.install.plan import Options
from deploy.local import ports
from tests.integration.deploy.certificates import Authority

NAME = "hours.example.test"


@pytest.fixture
def authority(tmp_path):
    """A test authority. ``certify(name)`` returns one PEM file with a certificate and its key."""
    return Authority(tmp_path, "office")


def planned(previous=None, days=0, **options):
    """Return the installer's plan (URL, ports, settings, files) for these options.

    ``previous`` has the settings of an earlier installation, and ``days`` shifts the current date.
    """
    now = datetime.now(UTC) + timedelta(days=days)
    return plan.make(Options(**{"domain": NAME} | options), previous or {}, now)


@pytest.mark.parametrize(
    ("typed", "url"),
    [
        (" https://Hours.Example.test/ ", f"https://{NAME}"),
        ("ｈｏｕｒｓ。example。test.", f"https://{NAME}"),
        (f"{NAME}：8443", f"https://{NAME}:8443"),
        (f"{NAME}:443", f"https://{NAME}"),
        ("妇联.中国", f"https://{'妇联.中国'.encode('idna').decode()}"),
    ],
)
def test_a_domain_is_read_as_people_type_it(typed, url):
    assert planned(domain=typed).url == url


@pytest.mark.parametrize(
    "typed", ["", "a b.test", "a..test", "*.a.test", "a.test/hours", "a.test:0", "1.2.3", "a\nB=1"]
)
def test_a_malformed_domain_is_refused(typed):
    with pytest.raises(InstallError, match="--domain must be a name"):
        planned(domain=typed)


def test_an_ip_address_is_served_over_plain_http_only_on_request():
    with pytest.raises(InstallError, match="use --certificate or --plain-http"):
        planned(domain="192.168.1.5")
    plain = planned(domain="192.168.1.5", plain_http=True)
    assert (plain.url, plain.ports, plain.settings["HTTPS_MODE"]) == (
        "http://192.168.1.5",
        (80,),
        "",
    )


def test_a_wildcard_certificate_is_copied_and_kept_by_a_second_run(authority):
    """A second run without ``--certificate`` reads the files named in the earlier settings."""
    pair = authority.certify("*.example.test")
    first = planned(certificate=pair)
    # ``files`` maps each path to write to its content. The key goes into a file of its own.
    assert b"PRIVATE" not in first.files[layout.CERTIFICATE]
    # A plan writes nothing, so the original file stands in for the installed copies.
    previous = {**first.settings, "HTTPS_CERTIFICATE": str(pair), "HTTPS_KEY": str(pair)}
    second = planned(previous)
    assert (second.settings["HTTPS_MODE"], second.files) == ("files", first.files)


def test_a_bad_certificate_is_refused_with_its_cause(authority, tmp_path):
    """The authority's certificates are valid from an hour ago until this time tomorrow."""
    own, other = authority.certify(NAME), authority.certify("other.test")
    (tmp_path / "site.pfx").write_bytes(b"\x30\x82")
    for options, cause in (
        ({"certificate": own, "days": 2}, "expired on"),
        ({"certificate": own, "days": -2}, "is not valid until"),
        ({"certificate": other}, f"is for other.test, not for {NAME}"),
        ({"certificate": own, "key": other}, "is not the key of"),
        ({"certificate": own, "key": authority.file}, "holds no RSA or ECDSA private key"),
        ({"certificate": tmp_path / "site.pfx"}, "holds no certificate in PEM format"),
        ({"certificate": own, "plain_http": True}, "use only one of"),
        ({"key": own}, "--key needs --certificate"),
    ):
        with pytest.raises(InstallError, match=cause):
            planned(**options)


def test_a_server_behind_nat_recognises_itself(monkeypatch):
    """Behind NAT, the domain's address is on none of the server's interfaces.

    ``confirm`` then serves a random token on the port, and is true if the address returns it.
    """
    monkeypatch.setattr(domain, "_is_own", lambda _: False)
    port = ports.free_port()
    assert domain.confirm("127.0.0.1", port)
    ports.release([port])


def test_changing_settings_keeps_the_offices_own_lines():
    """An empty value removes a setting, and applying the same changes again has no effect."""
    text = "# mail\nSMTP_PASSWORD=a$b #c\nPUBLIC_URL=http://old\nHTTP_PORT=80\nSMS_SIGN='妇联'\n"
    changes = {"PUBLIC_URL": "https://new", "HTTP_PORT": ""}
    after = settings_file.changed(text, changes)
    assert after.startswith("# mail\n")
    assert settings_file.changed(after, changes) == after
    assert settings_file.parse(after) == {
        "SMTP_PASSWORD": "a$b #c",
        "SMS_SIGN": "妇联",
        "PUBLIC_URL": "https://new",
    }


def test_a_broken_line_is_named_without_its_text():
    """The line may hold a password."""
    with pytest.raises(InstallError, match=r"^line 2 of \S+ is not NAME=value$"):
        settings_file.parse("A=1\nSMTP_PASSWORD secret\n")


def test_behind_a_proxy_only_plain_http_is_served_and_installing_again_keeps_that():
    first = planned(domain=f"{NAME}:8443", behind_proxy="10.0.0.5", port=8081)
    assert (first.url, first.ports, first.files) == (f"https://{NAME}:8443", (8081,), {})
    assert (first.settings["TRUSTED_PROXIES"], first.settings["HTTPS_MODE"]) == ("10.0.0.5/32", "")
    assert planned(first.settings, domain=f"{NAME}:8443") == first
    assert planned(behind_proxy="127.0.0.1").settings["HTTP_ADDRESS"] == "127.0.0.1"


def test_a_proxy_that_is_gone_is_no_longer_trusted(authority):
    before = planned(behind_proxy="127.0.0.1").settings
    after = planned(before, certificate=authority.certify(NAME)).settings
    assert (after["TRUSTED_PROXIES"], after["HTTP_ADDRESS"]) == ("", "")


@pytest.mark.parametrize(
    "options",
    [
        *({"behind_proxy": text} for text in ("", "waf.test", "0.0.0.0/0", "10.0.0.5/8", "::1;")),
        {"behind_proxy": "10.0.0.5", "plain_http": True},
        {"port": 8080},
    ],
)
def test_an_unclear_proxy_is_refused(options):
    with pytest.raises(InstallError, match="--behind-proxy"):
        planned(**options)


def test_the_shells_way_out_is_kept_with_a_copy_of_its_authority(authority, tmp_path):
    shell = {"https_proxy": "http://proxy.test:3128", "SSL_CERT_FILE": str(authority.file)}
    assert way_out.from_shell(shell, {}) == (
        {"HTTPS_PROXY": "http://proxy.test:3128", "SSL_CERT_FILE": str(layout.AUTHORITIES)},
        {layout.AUTHORITIES: authority.file.read_bytes()},
    )
    with pytest.raises(InstallError, match="SSL_CERT_FILE: Must be a PEM file"):
        way_out.from_shell({"SSL_CERT_FILE": str(tmp_path / "missing")}, {})
