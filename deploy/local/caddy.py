"""Run Caddy in front of the local nginx, for HTTPS."""

import json
from pathlib import Path
from typing import Any

from deploy.local import programs
from deploy.local.network import LOOPBACK, Https, with_port
from deploy.local.processes import Process
from shared.outgoing import settings as outgoing

_SILENCED = ["http.log", "http.handlers", "http.stdlib"]
"""The loggers that record requests. An address and a time would show who asked for help."""


def process(folder: Path, log: Path, https: Https, nginx_port: int) -> Process:
    """Build the Caddy process. Its certificates and ACME account are kept in ``folder``."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    file = folder / "caddy.json"
    file.write_text(json.dumps(_configuration(folder, https, nginx_port), indent=1))
    command: list[str | Path] = [programs.executable("caddy"), "run", "--config", file]
    return Process("caddy", command, log, {"HOME": str(folder), **outgoing.given()}, patience=10)


def _configuration(folder: Path, https: Https, nginx_port: int) -> dict[str, Any]:
    return {
        "admin": {"disabled": True, "config": {"persist": False}},
        "logging": {"logs": {"default": {"exclude": _SILENCED}}},
        "storage": {"module": "file_system", "root": str(folder)},
        "apps": {
            "http": {
                "https_port": https.port,
                "grace_period": "5s",
                "servers": _servers(https, nginx_port),
            },
            "tls": _tls(https),
        },
    }


def _servers(https: Https, nginx_port: int) -> dict[str, Any]:
    proxy = {
        "handler": "reverse_proxy",
        "upstreams": [{"dial": with_port(LOOPBACK, nginx_port)}],
        # Replaces whatever the visitor sent, so that nobody chooses their own rate limit.
        "headers": {"request": {"set": {"X-Forwarded-For": ["{http.vars.client_ip}"]}}},
        "load_balancing": {"try_duration": "5s"},  # covers a restart of nginx
        # Shorter than nginx's timeout, so that no request is sent on a closing connection.
        "transport": {"protocol": "http", "keep_alive": {"idle_timeout": "50s"}},
    }
    host = [{"host": [https.host]}]
    site: dict[str, Any] = {
        "listen": [with_port(https.address, https.port)],
        "protocols": ["h1", "h2"],
        "read_header_timeout": "30s",
        "routes": [{"match": host, "handle": [proxy], "terminal": True}],
        "tls_connection_policies": [{"default_sni": https.host}],
        "automatic_https": {"disable": bool(https.certificate), "disable_redirects": True},
    }
    if https.trusted_proxies:
        site["trusted_proxies"] = {"source": "static", "ranges": [https.trusted_proxies]}
        site["trusted_proxies_strict"] = 1
    if https.http_port is None:
        return {"site": site}
    origin = with_port(https.host, https.port).removesuffix(":443")
    redirect = {
        "handler": "static_response",
        "status_code": 308,
        "headers": {"Location": [f"https://{origin}{{http.request.uri}}"]},
    }
    plain = {
        "listen": [with_port(https.address, https.http_port)],
        "read_header_timeout": "30s",
        "routes": [{"handle": [redirect]}],
    }
    return {"site": site, "redirect": plain}


def _tls(https: Https) -> dict[str, Any]:
    if https.certificate:
        files = {"certificate": https.certificate, "key": https.key}
        return {"certificates": {"load_files": [files]}, "disable_ocsp_stapling": True}
    issuer: dict[str, Any] = {"module": "acme", "ca": https.acme_directory}
    if https.acme_ca:
        issuer["trusted_roots_pem_files"] = [https.acme_ca]
    return {"automation": {"policies": [{"subjects": [https.host], "issuers": [issuer]}]}}
