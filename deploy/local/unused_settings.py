"""Find the settings that are set but have no effect on ``kindhours run``."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from deploy.local import keys
from deploy.local.service_environment import ROOT
from shared.contracts.catalogue import SERVICES

_GENERATED = (
    *(*keys.DATA_KEYS, "TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY", "CODE_SECRET"),
    *("MONGO_KEY", "MONGO_ROOT", "BUS_OPERATOR"),
    *(f"{server}_{service.upper()}" for server in ("MONGO", "BUS") for service in SERVICES),
)
_NEVER_USED = {
    ("COMPOSE_PROFILES",): "for HTTPS, set HTTPS_MODE",
    ("MONGO_TAG", "RABBITMQ_TAG", "MEMORY_LIMIT", "CERTIFICATES"): "only for Docker Compose",
    ("WATCH_HOST",): "only for `kindhours deploy systemd`",
    ("KUBERNETES_IMAGE", "KUBERNETES_NGINX_IMAGE", "KUBERNETES_REPLICAS"): "only for Kubernetes",
    ("KUBERNETES_INGRESS_NAMESPACE", "KUBERNETES_INGRESS_LABELS"): "only for Kubernetes",
    ("MONGO_COPIES", "MONGO_AT"): "for an external MongoDB, set MONGO_URI",
    ("RABBITMQ_COPIES", "BUS_SCHEME", "BUS_AT"): "for an external RabbitMQ, set AMQP_URI",
}
_HTTPS_MODES = {"files": ("HTTPS_CERTIFICATE", "HTTPS_KEY"), "acme": ("ACME_DIRECTORY", "ACME_CA")}


def notices(values: Mapping[str, str], folder: Path, *, creates_example: bool) -> Iterator[str]:
    """Yield one line for each reason why settings in ``values`` are not used."""
    path = folder / "secrets.json"
    stored = {name.upper(): value for name, value in keys.load(folder).items()}
    reasons: dict[tuple[str, ...], str] = dict(_NEVER_USED)
    differing = tuple(name for name in _GENERATED if values.get(name) != stored.get(name))
    reasons[differing] = f"the services take their secrets from {path}"
    for mode, own in _HTTPS_MODES.items():
        if values.get("HTTPS_MODE") != mode:
            reasons[own] = f"only with HTTPS_MODE={mode}"
    if not creates_example:
        reasons["EXAMPLE_LANGUAGE",] = "this start does not create the example"
    for names, reason in reasons.items():
        if given := [name for name in names if values.get(name)]:
            yield f"not used: {', '.join(given)} ({reason})"
    if (ROOT / ".env").exists():
        yield f"not used: {ROOT / '.env'} (`kindhours run` reads only environment variables)"
