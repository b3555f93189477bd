"""Build each service's environment variables, which include only its own secrets."""

import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[2]
ENV_EXAMPLE = ROOT / ".env.example"

OWN_SECRETS = {
    "volunteers": ("TOKEN_PRIVATE_KEY", "IDENTITY_KEYS"),
    "activities": ("CODE_SECRET", "CODE_SECRET_BEFORE"),
    "hours": ("HOURS_KEYS_MASTER",),
    "registers": ("CASE_KEYS",),
    "notifications": (
        *("SENDING_KEYS", "SMTP_PASSWORD", "SMS_SECRET_ID", "SMS_SECRET_KEY", "GROUP_KEY"),
    ),
}
COMMON_KEYS = ("TOKEN_PUBLIC_KEY", "BLIND_INDEX_KEYS")
OPERATOR_SECRETS = ("TOKEN_PRIVATE_KEY_NEXT", "BACKUP_S3_ACCESS_KEY", "BACKUP_S3_SECRET_KEY")
WEB_WORKERS = {"activities": 2}
_THREADS_PER_WORKER = 16

# Memory savings, also set in deploy/docker/Dockerfile: one malloc arena, because malloc_trim leaves
# the free top of any other (19 MiB after a sign-in); no eventlet DNS resolver (7 MB); and no column
# numbers for tracebacks.
LOW_MEMORY_ENV = {
    "MALLOC_ARENA_MAX": "1",
    "EVENTLET_NO_GREENDNS": "yes",
    "PYTHONNODEBUGRANGES": "1",
}


@dataclass(frozen=True)
class ServiceEnvironments:
    """The server URIs and secrets of a run; ``more`` overrides the computed variables."""

    keys: Mapping[str, str]
    mongo_uris: Mapping[str, str]
    amqp_uris: Mapping[str, str]
    url: str
    more: Mapping[str, str]

    def for_service(self, service: str) -> dict[str, str]:
        """Return the variables for a service's web and worker processes."""
        names = (*COMMON_KEYS, *OWN_SECRETS.get(service, ()))
        own = {name: self.keys[name] for name in names if name in self.keys}
        return {
            **_inherited_settings(service),
            "PYTHONUNBUFFERED": "1",
            **LOW_MEMORY_ENV,
            "MONGO_URI": self.mongo_uris[service],
            "AMQP_URI": self.amqp_uris[service],
            "PUBLIC_URL": self.url,
            "WORKER_NAME": f"{service}.worker",
            **own,
            **self.more,
        }


def web_concurrency(service: str) -> dict[str, str]:
    """Return the service's default gunicorn processes and threads on this machine.

    A process needs about two cores, one of them for MongoDB and the workers. With fewer, the same
    threads in one process are faster, because they form larger batches.
    """
    wanted = WEB_WORKERS.get(service, 1)
    workers = max(1, min(wanted, len(os.sched_getaffinity(0)) // 2))
    threads = _THREADS_PER_WORKER * wanted // workers
    return {"WEB_WORKERS": str(workers), "WEB_THREADS": str(threads)}


def _inherited_settings(service: str) -> dict[str, str]:
    """Return the settings from .env.example that are set in the caller's environment."""
    lines = ENV_EXAMPLE.read_text().splitlines()
    names = {line.lstrip("# ").split("=", 1)[0] for line in lines if "=" in line}
    names |= {name.lower() for name in names if name.endswith("_PROXY")}
    names -= {"MONGO_URI", "AMQP_URI", *OPERATOR_SECRETS}
    for owner, secrets in OWN_SECRETS.items():
        if owner != service:
            names -= set(secrets)
    return {name: os.environ[name] for name in names if name in os.environ}
