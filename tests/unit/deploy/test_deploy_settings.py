"""`kindhours deploy` passes on its settings, refuses bad ones, and writes sound probes.

``deploy(kind, changes)`` generates the systemd or Kubernetes files from a .env with these changes.
The key that signs access tokens is rotated in steps: ``next_step`` returns the secrets to change,
and ``NEXT`` names the setting that holds the new private key until it is used.
"""

import subprocess
import sys
import threading
from datetime import UTC, datetime
from wsgiref.simple_server import make_server

import pytest
import yaml
from click.testing import CliRunner

from deploy.admin.manifests import KINDS
from deploy.commands.deploy import command
from deploy.keys.rotation import NEXT, RotationBlocked, next_step
from deploy.local import keys
from deploy.local.service_environment import ROOT
from shared.contracts.catalogue import SERVICES
from shared.security.auth import Identity
from shared.security.tokens import NotSignedIn, sign, verify


@pytest.fixture(scope="module")
def env_text():
    text = subprocess.check_output(["sh", "deploy/docker/make_env.sh"], cwd=ROOT, text=True)
    return f"{text}\nMONGO_AT=mongo.example/\nBUS_AT=bus.example//\n"


@pytest.fixture
def deploy(env_text, tmp_path):
    def run(kind, changes):
        file = tmp_path / ".env"
        lines = [f'{name}="{value or ""}"\n' for name, value in changes.items()]
        file.write_text(env_text + "".join(lines))
        return CliRunner().invoke(command, [kind, str(tmp_path), "--settings", str(file)])

    return run


def read_settings(folder):
    return dict(line.split("=", 1) for line in (folder / "settings.env").read_text().splitlines())


@pytest.mark.parametrize("kind", KINDS)
def test_rotation_replaces_the_token_key(deploy, tmp_path, kind):
    """After each step the last two tokens are valid; at the end the first one is not."""
    changes, tokens, now = {}, [], datetime.now(UTC)
    identity = Identity("v" * 24, "1")
    for _ in range(4):
        assert deploy(kind, changes).exit_code == 0
        assert all(NEXT not in read_settings(tmp_path / service) for service in SERVICES)
        secrets = read_settings(tmp_path / "operator")
        tokens.append(sign(identity, secrets["TOKEN_PRIVATE_KEY"], at=now, minutes=15))
        for token in tokens[-2:]:
            assert verify(token, secrets["TOKEN_PUBLIC_KEY"], now) == identity
        changes |= next_step("tokens", secrets, {}).secrets
    with pytest.raises(NotSignedIn):
        verify(tokens[0], secrets["TOKEN_PUBLIC_KEY"], now)


def test_rotation_is_blocked_without_the_new_private_key():
    secrets = keys.generate()
    secrets |= next_step("tokens", secrets, {}).secrets
    del secrets[NEXT]
    with pytest.raises(RotationBlocked, match=NEXT):
        next_step("tokens", secrets, {})


@pytest.mark.parametrize(
    ("kind", "address", "listen"),
    [
        ("systemd", None, "127.0.0.1:81"),
        ("systemd", "127.0.0.1", "127.0.0.1:81"),
        ("systemd", "::1", "[::1]:81"),
        ("systemd", "[::1]", "[::1]:81"),
        ("kubernetes", "127.0.0.1", "8080"),
    ],
)
def test_nginx_listens_on_the_configured_address_except_on_kubernetes(
    deploy, tmp_path, kind, address, listen
):
    deploy(kind, {"HTTP_PORT": "81"} | ({"HTTP_ADDRESS": address} if address else {}))
    assert f"listen {listen} " in (tmp_path / "nginx/kindhours.conf").read_text()


@pytest.mark.parametrize(("proxy", "listen"), [("10.0.0.5", "0.0.0.0"), ("127.0.0.1", "127.0.0.1")])  # noqa: S104
def test_nginx_listens_on_the_network_only_for_a_proxy_elsewhere(deploy, tmp_path, proxy, listen):
    assert f"listens on {listen}:8080" in deploy("systemd", {"TRUSTED_PROXIES": proxy}).output
    assert f"listen {listen}:8080 " in (tmp_path / "nginx/kindhours.conf").read_text()
    assert read_settings(tmp_path / "operator")["NGINX_URL"] == "http://127.0.0.1:8080"


def test_invalid_listen_address_is_refused(deploy, tmp_path):
    assert "HTTP_ADDRESS must be" in deploy("systemd", {"HTTP_ADDRESS": "127.0.0.1:80"}).output
    assert not (tmp_path / "operator").exists()


def test_systemd_units_keep_the_proxy_and_the_bucket(deploy, tmp_path):
    proxy = {"HTTPS_PROXY": "http://a:b%23c@proxy.test:3128", "NO_PROXY": "gov.test"}
    names = ("REGION", "BUCKET", "ACCESS_KEY", "SECRET_KEY")
    bucket = {f"BACKUP_S3_{name}": "abc" for name in names}
    bucket["BACKUP_S3_ENDPOINT"] = "https://s3.test"
    assert deploy("systemd", proxy | bucket).exit_code == 0
    assert (proxy | bucket).items() <= read_settings(tmp_path / "operator").items()
    service = read_settings(tmp_path / "notifications")
    assert proxy.items() <= service.items()
    assert "BACKUP_S3_SECRET_KEY" not in service


@pytest.mark.parametrize(
    ("kind", "setting"),
    [
        *(("systemd", f"WATCH_HOST={host}") for host in ("a,b", "a b", "!a", "host*", "10.0.0.1")),
        *(
            ("kubernetes", f"KUBERNETES_REPLICAS={replicas}")
            for replicas in ("0", "two", "2,3", "2,", "watch=2", "hours=2", "nginx=1,nginx=2", "２")
        ),
        ("kubernetes", "KUBERNETES_IMAGE=https://registry.example/kindhours"),
        ("kubernetes", "KUBERNETES_IMAGE=registry.example/Kindhours"),
        ("kubernetes", "KUBERNETES_NGINX_IMAGE=nginx: 1.30"),
        ("kubernetes", "KUBERNETES_INGRESS_NAMESPACE=one,two"),
        ("kubernetes", "KUBERNETES_INGRESS_LABELS=app=traefik"),  # without a namespace
        ("kubernetes", "KUBERNETES_INGRESS_LABELS=traefik"),
        ("kubernetes", "TRUSTED_PROXIES=10.244.0.0/16"),  # without a namespace
        ("kubernetes", "KUBERNETES_INGRESS_NAMESPACE=host-network"),  # without the nodes' network
    ],
)
def test_a_bad_deployment_setting_is_named_and_nothing_is_written(deploy, tmp_path, kind, setting):
    name, _, value = setting.partition("=")
    result = deploy(kind, {name: value})
    assert result.exit_code == 1
    assert name in result.output
    assert [file.name for file in tmp_path.iterdir()] == [".env"]


def test_only_the_named_ingress_may_reach_nginx(deploy, tmp_path):
    def read_policy():
        _, policy = yaml.safe_load_all((tmp_path / "nginx/network-policy.yaml").read_text())
        return policy["spec"]

    nodes = {"KUBERNETES_INGRESS_NAMESPACE": "host-network", "TRUSTED_PROXIES": "10.0.0.0/28"}
    assert deploy("kubernetes", nodes).exit_code == 0
    assert read_policy()["podSelector"] == {"matchLabels": {"part": "nginx"}}
    assert read_policy()["ingress"][0]["from"] == [{"ipBlock": {"cidr": "10.0.0.0/28"}}]

    ingress = {"KUBERNETES_INGRESS_NAMESPACE": "edge", "KUBERNETES_INGRESS_LABELS": "app=traefik"}
    assert deploy("kubernetes", ingress).exit_code == 0
    assert read_policy()["podSelector"] == {"matchLabels": {"part": "nginx"}}
    rule, health_checks = read_policy()["ingress"]
    assert health_checks["from"] == [{"podSelector": {"matchLabels": {"part": "watch"}}}]
    assert rule["from"] == [
        {
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "edge"}},
            "podSelector": {"matchLabels": {"app": "traefik"}},
        }
    ]


def test_a_settings_file_that_others_can_read_is_reported(deploy, tmp_path):
    (tmp_path / ".env").touch(mode=0o600)
    assert "Other users" not in deploy("systemd", {}).output

    for name in (".env", "hours/settings.env"):
        (tmp_path / name).chmod(0o644)
    result = deploy("systemd", {})
    assert result.exit_code == 0
    assert f"chmod go= {tmp_path / '.env'}" in result.stderr
    assert (tmp_path / "hours/settings.env").stat().st_mode & 0o777 == 0o600


def test_the_command_says_which_host_backs_up(deploy):
    assert "Every host with these units" in deploy("systemd", {}).output
    assert "Only other watches" in deploy("systemd", {"WATCH_HOST": "other"}).output


@pytest.fixture
def web_server():
    """Yield the port of a server that responds to a direct request, but is no proxy."""

    def respond(environ, start_response):
        is_direct = environ["PATH_INFO"] == "/hours/healthz"
        start_response("200 OK" if is_direct else "502 Bad Gateway", [])
        return []

    with make_server("127.0.0.1", 0, respond) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server.server_port
        server.shutdown()


def test_the_readiness_probe_ignores_the_proxy(deploy, tmp_path, web_server):
    assert deploy("kubernetes", {"HTTP_PROXY": f"http://127.0.0.1:{web_server}"}).exit_code == 0
    deployment = next(yaml.safe_load_all((tmp_path / "service/web.yaml").read_text()))
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    _python, *arguments = container["readinessProbe"]["exec"]["command"]
    arguments = [word.replace(":8000", f":{web_server}") for word in arguments]
    subprocess.run([sys.executable, *arguments], env=read_settings(tmp_path / "hours"), check=True)
