"""Turn the installer's options into the settings and certificate files to write.

A site is served in one of four ways: behind a proxy at which HTTPS ends, over plain HTTP, with the
operator's certificate files, or with a certificate that is obtained automatically (ACME).

HTTPS_MODE is "files" or "acme" for the last two, and empty for the others. HTTP_ADDRESS and
HTTP_PORT say where this server listens, while PUBLIC_URL is what visitors open.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from ipaddress import ip_network
from pathlib import Path

from cryptography.hazmat.primitives.serialization import Encoding

from deploy import layout
from deploy.install import certificates, domain
from deploy.install.errors import InstallError
from deploy.local.network import EVERY_ADDRESS, LOOPBACK, read_port

_HTTPS_SETTINGS = ("HTTPS_MODE", "HTTPS_CERTIFICATE", "HTTPS_KEY", "ACME_DIRECTORY", "ACME_CA")
_PORT_BEHIND_PROXY = 8080


@dataclass(frozen=True)
class Options:
    domain: str
    certificate: Path | None = None
    key: Path | None = None
    plain_http: bool = False
    acme_directory: str | None = None
    acme_ca: Path | None = None
    skip_domain_check: bool = False
    behind_proxy: str | None = None
    port: int | None = None

    @property
    def wants_acme(self) -> bool:
        return bool(self.acme_directory or self.acme_ca)


@dataclass(frozen=True)
class InstallPlan:
    """The site, the ports it needs, and what to write. An empty setting is removed."""

    host: str
    ports: tuple[int, ...]
    settings: Mapping[str, str]
    files: Mapping[Path, bytes] = field(default_factory=dict)

    @property
    def url(self) -> str:
        return self.settings["PUBLIC_URL"]

    @property
    def is_behind_proxy(self) -> bool:
        return bool(_proxy_of(self.settings))


def make(options: Options, previous: Mapping[str, str], now: datetime) -> InstallPlan:
    """Plan an installation. Without other options, a site keeps its certificates or its proxy.

    ``previous`` holds the settings of the existing installation, if there is one.

    >>> plan = make(Options("hours.example.org"), {}, datetime(2026, 5, 4))
    >>> plan.url, plan.ports, plan.settings["HTTPS_MODE"]
    ('https://hours.example.org', (80, 443), 'acme')
    """
    _validate(options)
    site = domain.parse(options.domain)
    scheme, usual_port = ("http", 80) if options.plain_http else ("https", 443)
    port = site.port or usual_port
    url = f"{scheme}://{site.host}:{port}".removesuffix(f":{usual_port}")
    settings = {"PUBLIC_URL": url, "KINDHOURS_DATA": str(layout.DATA)}
    # Start by removing every HTTPS setting. Each way below puts back those that it needs.
    settings |= dict.fromkeys(_HTTPS_SETTINGS, "")
    is_same_site = previous.get("PUBLIC_URL") == url
    keeps_previous_way = is_same_site and _count_chosen_ways(options) == 0

    proxy = options.behind_proxy
    if keeps_previous_way:
        proxy = _proxy_of(previous)
    if proxy is not None:
        # The earlier address and port are reused only if they were meant for a proxy too.
        reusable = previous if _proxy_of(previous) else {}
        settings |= _behind_proxy(proxy, options.port, reusable)
        return InstallPlan(site.host, (int(settings["HTTP_PORT"]),), settings)
    if options.port:
        raise InstallError("--port needs --behind-proxy. Give a public port as --domain NAME:PORT")

    settings |= _outdated(previous, is_same_site=is_same_site)
    if options.plain_http:
        address = (is_same_site and previous.get("HTTP_ADDRESS")) or EVERY_ADDRESS
        return InstallPlan(
            site.host, (port,), settings | {"HTTP_ADDRESS": address, "HTTP_PORT": str(port)}
        )

    certificate = options.certificate
    key = options.key
    if keeps_previous_way and previous.get("HTTPS_MODE") == "files":
        certificate = Path(previous.get("HTTPS_CERTIFICATE", ""))
        key = Path(previous.get("HTTPS_KEY", ""))
    if certificate:
        # Without --key, the certificate's file must hold the key as well.
        pair = certificates.read_pair(certificate, key or certificate, site.host, now)
        settings["HTTPS_MODE"] = "files"
        settings["HTTPS_KEY"] = str(layout.CERTIFICATE_KEY)
        settings["HTTPS_CERTIFICATE"] = str(layout.CERTIFICATE)
        # With certificate files, port 80 only redirects to 443, so a site on another port does
        # without it. ACME always needs port 80 for its challenge.
        files = {layout.CERTIFICATE: pair.chain, layout.CERTIFICATE_KEY: pair.key}
        return InstallPlan(
            site.host, (80, port) if port == usual_port else (port,), settings, files
        )

    acme_settings, files = _acme(options, site, previous)
    return InstallPlan(site.host, (80, port), settings | acme_settings, files)


def _validate(options: Options) -> None:
    if options.key and not options.certificate:
        raise InstallError("--key needs --certificate")
    if _count_chosen_ways(options) > 1:
        raise InstallError(
            "use only one of --certificate, --plain-http, --behind-proxy and the --acme options"
        )


def _count_chosen_ways(options: Options) -> int:
    """Count how many of the four ways to serve the site the options ask for."""
    has_proxy = options.behind_proxy is not None
    return sum((has_proxy, options.plain_http, bool(options.certificate), options.wants_acme))


def _proxy_of(settings: Mapping[str, str]) -> str | None:
    """Return the network of the proxy at which HTTPS ends, if it ends at one."""
    is_https = settings.get("PUBLIC_URL", "").startswith("https:")
    return settings.get("TRUSTED_PROXIES") if is_https and not settings.get("HTTPS_MODE") else None


def _outdated(previous: Mapping[str, str], *, is_same_site: bool) -> dict[str, str]:
    """Clear what was set for another site, or for a proxy that is no longer in front."""
    if _proxy_of(previous):
        return {"HTTP_ADDRESS": "", "HTTP_PORT": "", "TRUSTED_PROXIES": ""}
    return {} if is_same_site else {"HTTP_ADDRESS": "", "HTTP_PORT": ""}


def _behind_proxy(text: str, port: int | None, previous: Mapping[str, str]) -> dict[str, str]:
    """Return the settings for a proxy that connects from the address or network in ``text``.

    For a proxy on this machine the server listens on loopback, and otherwise on every address. An
    earlier HTTP_ADDRESS stays if the proxy is the same.
    """
    try:
        proxies = ip_network(text.strip())
    except ValueError:
        raise InstallError(
            "--behind-proxy must be the address from which the proxy connects, such as 10.0.0.5, "
            f"or one network such as 10.0.0.0/28, not {text!r}"
        ) from None
    if proxies.network_address.is_unspecified:
        raise InstallError("--behind-proxy must name the proxy, or anyone could forge an address")
    loopback, everywhere = (LOOPBACK, EVERY_ADDRESS) if proxies.version == 4 else ("::1", "::")
    address = loopback if proxies.is_loopback else everywhere
    if previous.get("TRUSTED_PROXIES") in (text, str(proxies)):
        address = previous.get("HTTP_ADDRESS") or address
    port = port or read_port(previous) or _PORT_BEHIND_PROXY
    return {"TRUSTED_PROXIES": str(proxies), "HTTP_ADDRESS": address, "HTTP_PORT": str(port)}


def _acme(
    options: Options, site: domain.Site, previous: Mapping[str, str]
) -> tuple[dict[str, str], dict[Path, bytes]]:
    """Return the ACME settings, and the contents of the files to write by path.

    An empty ACME_DIRECTORY means Let's Encrypt. ACME_CA names the root certificates of a private
    authority, and is kept only while the directory stays the same.
    """
    directory = options.acme_directory or previous.get("ACME_DIRECTORY", "")
    if directory and not (directory.startswith("https://") and directory.isprintable()):
        raise InstallError("--acme-directory must be a URL that starts with https://")
    if site.is_address or "." not in site.host or site.port == 80:
        raise InstallError(
            f"no certificate can be obtained for {options.domain.strip()}: give a public domain "
            "name, or use --certificate or --plain-http"
        )
    settings = {"HTTPS_MODE": "acme", "ACME_DIRECTORY": directory}
    if not options.acme_ca:
        is_same_authority = directory == previous.get("ACME_DIRECTORY", "")
        return settings | {"ACME_CA": previous.get("ACME_CA", "") if is_same_authority else ""}, {}
    roots = certificates.read_certificates(options.acme_ca)
    pem = b"".join(root.public_bytes(Encoding.PEM) for root in roots)
    return settings | {"ACME_CA": str(layout.ACME_CA)}, {layout.ACME_CA: pem}
