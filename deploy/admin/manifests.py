"""Generate systemd units or Kubernetes manifests, and a settings file for each service.

The input is one ``.env``, as for Compose. Each service receives only its own secrets. Values have
no quotes, escapes or line breaks, so that systemd and Kubernetes parse them alike.
"""

import json
import re
import sys
from collections.abc import Mapping
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from pathlib import Path

from deploy.local import nginx, reader_policy, users
from deploy.local.network import EVERY_ADDRESS, LOOPBACK, read_port, with_port
from deploy.local.run_file import DEFAULT_HTTP_PORT
from deploy.local.service_environment import (
    COMMON_KEYS,
    ENV_EXAMPLE,
    LOW_MEMORY_ENV,
    OPERATOR_SECRETS,
    OWN_SECRETS,
    ROOT,
    WEB_WORKERS,
)
from shared.contracts.catalogue import SERVICES

KINDS = ("systemd", "kubernetes")
_FIRST_PORT = {"web": 8001, "metrics": 9101}
# A setting that .env.example leaves empty ("NAME=") is treated as a secret.
_SECRETS = set(re.findall(r"^([A-Z_]+)=$", ENV_EXAMPLE.read_text(), re.MULTILINE)) | {
    name for names in (*OWN_SECRETS.values(), OPERATOR_SECRETS) for name in names
}
_REQUIRED = (
    *("MONGO_AT", "BUS_AT", "PUBLIC_URL", "TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY", "CODE_SECRET"),
    *("IDENTITY_KEYS", "BLIND_INDEX_KEYS", "HOURS_KEYS_MASTER", "SENDING_KEYS"),
    *("MONGO_ROOT", "BUS_OPERATOR"),
    *(f"{server}_{service.upper()}" for server in ("MONGO", "BUS") for service in SERVICES),
)
_DEFAULT_IMAGES = {
    "KUBERNETES_IMAGE": "kindhours",
    "KUBERNETES_NGINX_IMAGE": "nginxinc/nginx-unprivileged:1.30",
}
# No process receives these. Kubernetes restarts every pod whose environment changes.
_DEPLOYMENT_SETTINGS = (
    "WATCH_HOST",
    "KUBERNETES_REPLICAS",
    "KUBERNETES_INGRESS_NAMESPACE",
    "KUBERNETES_INGRESS_LABELS",
    *_DEFAULT_IMAGES,
)
_SCALABLE = ("nginx", *(f"{service}-{part}" for service in SERVICES for part in ("web", "worker")))
# For example registry.example:5000/office/kindhours:0.9.0, or with @sha256:… at the end.
_IMAGE = re.compile(
    r"([A-Za-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)*"
    r"(:\w[\w.-]*)?(@sha256:[0-9a-f]{64})?",
    re.ASCII,
)
_HOST_NETWORK = "host-network"
_NAMESPACE = re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")
_LABEL_WORD = r"[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?"
# For example app=traefik, or app.kubernetes.io/name=ingress-nginx.
_LABEL = re.compile(rf"(?P<key>(?:[a-z0-9.-]+/)?{_LABEL_WORD})\s*=\s*(?P<value>{_LABEL_WORD})")


class InvalidSettings(Exception):
    """Raised when a setting is missing or cannot be written to a settings file."""


def write(kind: str, folder: Path, values: Mapping[str, str]) -> None:
    """Write the deployment files for ``kind`` to ``folder``. Idempotent. Raises InvalidSettings."""
    if missing := [name for name in _REQUIRED if not values.get(name)]:
        raise InvalidSettings(f"not set: {', '.join(missing)}")
    files = {
        f"{name}/settings.env": _format_env_file(variables)
        for name, variables in settings(kind, values).items()
    }
    broker_users = [users.operator(values["BUS_OPERATOR"])]
    broker_users += [users.service(name, values[f"BUS_{name.upper()}"]) for name in SERVICES]
    definitions = users.definitions(broker_users) | reader_policy.definitions()
    files["rabbitmq-users.json"] = json.dumps(definitions, indent=1)
    files["nginx/kindhours.conf"] = _nginx_config(kind, values)
    if kind == "kubernetes":
        files["nginx/nginx.conf"] = nginx.TEMPLATE.with_name("container.conf").read_text()
        placeholders = _kubernetes_placeholders(values)
    else:
        placeholders = _systemd_placeholders(folder, values)
    base = ROOT / "deploy" / kind
    for file in base.rglob("*.*"):
        text = file.read_text()
        files[str(file.relative_to(base))] = nginx.fill(text, placeholders)
    for name, text in files.items():
        _write_private(folder / name, text)


def _systemd_placeholders(folder: Path, values: Mapping[str, str]) -> dict[str, str]:
    watch_host = values.get("WATCH_HOST", "")
    # systemd would also take a pattern or a negation, which can match several hosts.
    if watch_host and not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", watch_host):
        raise InvalidSettings("WATCH_HOST must be one host's name, as `hostname` prints it")
    if re.fullmatch(r"[0-9]+([.][0-9]+){3}", watch_host):
        raise InvalidSettings("WATCH_HOST must be a host's name, not its IP address")
    paths = {"PYTHON": sys.executable, "ROOT": ROOT, "FOLDER": folder.absolute()}
    # In a unit, % starts a specifier such as %i.
    escaped_paths = {name: str(path).replace("%", "%%") for name, path in paths.items()}
    return {**escaped_paths, "WATCH_HOST": watch_host}


def _kubernetes_placeholders(values: Mapping[str, str]) -> dict[str, str]:
    images = {name: values.get(name) or default for name, default in _DEFAULT_IMAGES.items()}
    for name, image in images.items():
        if not _IMAGE.fullmatch(image):
            raise InvalidSettings(f"{name} must be an image such as registry.example/name:1.0")
    counts = _parse_replicas(values.get("KUBERNETES_REPLICAS", ""))
    replicas = [{"name": name, "count": count} for name, count in counts.items()]
    return {**images, "REPLICAS": json.dumps(replicas), **_ingress_placeholders(values)}


def _ingress_placeholders(values: Mapping[str, str]) -> dict[str, str]:
    """Return the parts of the NetworkPolicy that lets only the Ingress's pods reach nginx."""
    namespace = values.get("KUBERNETES_INGRESS_NAMESPACE", "")
    labels = _parse_labels(values.get("KUBERNETES_INGRESS_LABELS", ""))
    proxies = _read_proxies(values)
    if labels and namespace in ("", _HOST_NETWORK):
        raise InvalidSettings(
            "KUBERNETES_INGRESS_LABELS needs a namespace in KUBERNETES_INGRESS_NAMESPACE"
        )
    if not namespace:
        if proxies:
            raise InvalidSettings(
                "with TRUSTED_PROXIES, set KUBERNETES_INGRESS_NAMESPACE to the namespace of the "
                f"Ingress controller, such as ingress-nginx, or to {_HOST_NETWORK} if it runs on "
                "the nodes' network. Otherwise any pod could claim a visitor's address"
            )
        return {"GUARDED_PART": "none", "INGRESS_PODS": "[]"}
    if namespace == _HOST_NETWORK:
        if not proxies:
            raise InvalidSettings(
                f"KUBERNETES_INGRESS_NAMESPACE={_HOST_NETWORK} needs the nodes' network in "
                "TRUSTED_PROXIES"
            )
        nodes = {"ipBlock": {"cidr": str(proxies)}}
        return {"GUARDED_PART": "nginx", "INGRESS_PODS": json.dumps([nodes])}
    if not _NAMESPACE.fullmatch(namespace):
        raise InvalidSettings(
            "KUBERNETES_INGRESS_NAMESPACE must be one namespace, such as ingress-nginx"
        )
    # Two selectors in one entry must both match.
    ingress_pods = {
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        "podSelector": {"matchLabels": labels},
    }
    return {"GUARDED_PART": "nginx", "INGRESS_PODS": json.dumps([ingress_pods])}


def _read_proxies(values: Mapping[str, str]) -> IPv4Network | IPv6Network | None:
    """Return the network in TRUSTED_PROXIES, or None if it names no proxy."""
    text = values.get("TRUSTED_PROXIES", "")
    if text in ("", nginx.DEFAULTS["TRUSTED_PROXIES"]):
        return None
    return ip_network(text, strict=False)


def _parse_labels(text: str) -> dict[str, str]:
    """Return the labels that KUBERNETES_INGRESS_LABELS lists.

    >>> _parse_labels("app.kubernetes.io/name=traefik, tier=edge")
    {'app.kubernetes.io/name': 'traefik', 'tier': 'edge'}
    """
    if not text.strip():
        return {}
    labels: dict[str, str] = {}
    for entry in text.split(","):
        label = _LABEL.fullmatch(entry.strip())
        if not label or label["key"] in labels:
            raise InvalidSettings(
                "KUBERNETES_INGRESS_LABELS must be different labels with their values, "
                "such as app.kubernetes.io/name=traefik"
            )
        labels[label["key"]] = label["value"]
    return labels


def _parse_replicas(text: str) -> dict[str, int]:
    """Return the number of pods for each Deployment that KUBERNETES_REPLICAS covers.

    A number without a name applies to all that are not named.

    >>> counts = _parse_replicas("1, activities-web=4")
    >>> counts["activities-web"], counts["nginx"]
    (4, 1)
    """
    if not text.strip():
        return {}
    counts: dict[str, int] = {}
    for entry in text.split(","):
        match = re.fullmatch(r"\s*(?:([a-z-]+)\s*=\s*)?([1-9][0-9]{0,3})\s*", entry)
        if not match:
            raise InvalidSettings(
                "KUBERNETES_REPLICAS must be numbers from 1 to 9999, such as 2,activities-web=4"
            )
        name = match[1] or ""
        if name and name not in _SCALABLE:
            raise InvalidSettings(f"KUBERNETES_REPLICAS can name only {', '.join(_SCALABLE)}")
        if name in counts:
            raise InvalidSettings(f"KUBERNETES_REPLICAS has two numbers for {name or 'all'}")
        counts[name] = int(match[2])
    if for_all := counts.pop("", None):
        return dict.fromkeys(_SCALABLE, for_all) | counts
    return counts


def settings(kind: str, values: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """Return the environment of each service and of ``operator``, which has full access."""
    passed_on = {name: value for name, value in values.items() if name not in _DEPLOYMENT_SETTINGS}
    environments = {
        "operator": {
            **passed_on,
            **_server_uris("root", "ROOT", "operator", "OPERATOR", values),
            "NGINX_URL": _nginx_url(kind, values),
        }
    }
    for index, service in enumerate(SERVICES):
        name = service.upper()
        others = _SECRETS - {*OWN_SECRETS.get(service, ()), *COMMON_KEYS}
        environments[service] = {
            **LOW_MEMORY_ENV,
            "WEB_WORKERS": str(WEB_WORKERS.get(service, 1)),
            **{key: value for key, value in passed_on.items() if key not in others},
            **_server_uris(service, name, service, name, values),
            "SERVICE": service,
            **_listen_settings(kind, index),
        }
    return environments


def _server_uris(
    mongo_user: str,
    mongo_secret: str,
    broker_user: str,
    broker_secret: str,
    values: Mapping[str, str],
) -> dict[str, str]:
    scheme = values.get("BUS_SCHEME", "amqp")
    return {
        "MONGO_URI": f"mongodb://{mongo_user}:{values[f'MONGO_{mongo_secret}']}@{values['MONGO_AT']}",
        "AMQP_URI": f"{scheme}://{broker_user}:{values[f'BUS_{broker_secret}']}@{values['BUS_AT']}",
    }


def _listen_settings(kind: str, index: int) -> dict[str, str]:
    """Return the listen addresses: the same in every pod, distinct ports under systemd."""
    if kind == "kubernetes":
        return {
            "BIND": "0.0.0.0:8000",
            "FORWARDED_ALLOW_IPS": "*",
            "METRICS_HOST": "0.0.0.0",  # noqa: S104 - the pod's
            "METRICS_PORT": "9100",
        }
    return {
        "BIND": f"127.0.0.1:{_FIRST_PORT['web'] + index}",
        "METRICS_PORT": str(_FIRST_PORT["metrics"] + index),
    }


def _nginx_config(kind: str, values: Mapping[str, str]) -> str:
    webs = {
        service: f"{service}-web:8000"
        if kind == "kubernetes"
        else f"127.0.0.1:{_FIRST_PORT['web'] + index}"
        for index, service in enumerate(SERVICES)
    }
    placeholders = {f"{service.upper()}_WEB": address for service, address in webs.items()}
    placeholders["LISTEN"] = "8080" if kind == "kubernetes" else nginx_listen_address(values)
    placeholders |= {name: values.get(name) or default for name, default in nginx.DEFAULTS.items()}
    return nginx.fill(nginx.TEMPLATE.read_text(), placeholders)


def nginx_listen_address(values: Mapping[str, str]) -> str:
    """Return the address and port at which nginx listens under systemd."""
    return with_port(_nginx_host(values), read_port(values) or DEFAULT_HTTP_PORT)


def _nginx_host(values: Mapping[str, str]) -> str:
    """Default to loopback, or to every address for a proxy elsewhere, which alone is served."""
    if not (text := values.get("HTTP_ADDRESS")):
        proxies = _read_proxies(values)
        return EVERY_ADDRESS if proxies and not proxies.is_loopback else LOOPBACK
    try:
        return str(ip_address(re.sub(r"^\[(.+)\]$", r"\1", text)))
    except ValueError:
        raise InvalidSettings("HTTP_ADDRESS must be an IP address such as 127.0.0.1") from None


def _nginx_url(kind: str, values: Mapping[str, str]) -> str:
    """Return the address at which the health checks reach nginx."""
    if kind == "kubernetes":
        return "http://kindhours"
    host = _nginx_host(values)
    host = {EVERY_ADDRESS: LOOPBACK, "::": "::1"}.get(host, host)
    return f"http://{with_port(host, read_port(values) or DEFAULT_HTTP_PORT)}"


def _format_env_file(values: Mapping[str, str]) -> str:
    lines = []
    for name, value in sorted(values.items()):
        line = re.sub(r"(?<=-----)\n|\n(?=-----)", "", value.strip())  # still valid PEM
        if re.search(r"[\\\n]|^[\"']", line):
            raise InvalidSettings(
                f"{name} must not contain a line break or backslash, or start with a quote"
            )
        lines.append(f"{name}={line}\n")
    return "".join(lines)


def _write_private(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch(mode=0o600)
    file.chmod(0o600)  # an existing file keeps its mode when it is touched
    file.write_text(text)
