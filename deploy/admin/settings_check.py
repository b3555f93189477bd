"""Validate the settings in the environment without contacting a server.

A "reader" is the function with which a service parses its settings at start-up. The readers are run
here, and their messages take precedence. ``_RULES`` also rejects values that the readers accept but
that fail later, and covers the settings of gunicorn and nginx.
"""

import ipaddress
import os
import re
import shutil
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from importlib import import_module
from typing import cast
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

import phonenumbers
from cryptography.hazmat.primitives.serialization import load_pem_public_key
from environs import EnvValidationError, ValidationError
from pymongo.errors import PyMongoError
from pymongo.uri_parser import parse_uri

from deploy.backup import settings as backup_settings
from deploy.local import keys
from deploy.local.service_environment import ENV_EXAMPLE
from shared import settings
from shared.contracts.catalogue import SERVICES
from shared.messaging.connection import node_uris
from shared.outgoing import authorities
from shared.outgoing import settings as outgoing
from shared.outgoing.faults import BadSetting

_POSITIVE = (
    *("BATCH_EVENTS", "WEB_WORKERS", "WEB_THREADS", "ADDRESS_BURST", "ACCESS_TOKEN_MINUTES"),
    *("SESSION_DAYS", "PHONE_ACCOUNTS", "CODE_SECONDS", "LONGEST_SHIFT_HOURS"),
)
_SAMPLERS = [
    f"{prefix}{name}"
    for prefix in ("parentbased_", "")
    for name in ("always_on", "always_off", "traceidratio")
]
_FREE_TEXT = {"CONSENT_VERSION", "MEMORY_LIMIT"}
# A setting is numeric if .env.example shows a number for it ("# NAME=5"), except the two above.
_NUMERIC = {*re.findall(r"(?m)^# ([A-Z_]+)=\d+(?:\.\d+)?$", ENV_EXAMPLE.read_text())} - _FREE_TEXT
# For any other setting, ``_RULES`` treats an empty value as not set.
_EMPTY_IS_AN_ERROR = ("TIMEZONE", "WEB_WORKERS", "WEB_THREADS", "METRICS_PORT")


def _is_url(text: str, schemes: tuple[str, ...]) -> bool:
    url = urlsplit(text)
    return url.scheme in schemes and bool(url.hostname) and url.port != 0 and " " not in text


def _is_mongo_uri(text: str) -> bool:
    """Leave out the options, whose files may be on another machine, and SRV look-ups."""
    return text.startswith("mongodb+srv://") or bool(parse_uri(text.partition("?")[0]))


def _is_broker_uri(text: str) -> bool:
    return all(_is_url(uri, ("amqp", "amqps", "pyamqp")) for uri in node_uris(text))


# Setting -> (test, what the value must be). A test fails by raising or by returning a false value.
# Order matters: a later entry replaces the general rule for numbers.
_RULES: Mapping[str, tuple[Callable[[str], object], str]] = {
    **dict.fromkeys(_NUMERIC, (lambda text: float(text) >= 0, "a number, 0 or more")),
    **dict.fromkeys(_POSITIVE, (lambda text: int(text) > 0, "a whole number above 0")),
    **dict.fromkeys(
        ("HTTP_PORT", "SMTP_PORT", "METRICS_PORT"),
        (lambda text: 0 <= int(text) < 65_536, "a port number up to 65535"),
    ),
    **dict.fromkeys(
        ("PUBLIC_URL", "GROUP_ADDRESS", "WECHAT_ADDRESS", "WECHAT_AUTHORIZE_ADDRESS"),
        (partial(_is_url, schemes=("http", "https")), "a URL that starts with http:// or https://"),
    ),
    "OTEL_EXPORTER_OTLP_ENDPOINT": (
        partial(_is_url, schemes=("http", "https")),
        "a collector's OTLP/HTTP address such as http://collector:4318",
    ),
    "OTEL_EXPORTER_OTLP_HEADERS": (
        re.compile(r"\s*[\w-]+\s*=[^,]*(,\s*[\w-]+\s*=[^,]*)*").fullmatch,
        "name=value pairs separated by commas",
    ),
    "OTEL_TRACES_SAMPLER": (lambda text: text in _SAMPLERS, f"one of {', '.join(_SAMPLERS)}"),
    "OTEL_TRACES_SAMPLER_ARG": (lambda text: 0 <= float(text) <= 1, "a number from 0 to 1"),
    "LESSON_PERCENT": (lambda text: 0 <= int(text) <= 100, "a whole number from 0 to 100"),
    "TIMEZONE": (ZoneInfo, "a time zone such as Asia/Shanghai"),
    "PHONE_REGION": (lambda text: text in phonenumbers.SUPPORTED_REGIONS, "a region such as CN"),
    "ADDRESS_RATE": (re.compile(r"[1-9][0-9]*(r/[sm])?").fullmatch, "a rate such as 5r/s"),
    "TRUSTED_PROXIES": (
        partial(ipaddress.ip_network, strict=False),
        "one network such as 10.0.0.0/8",
    ),
    **dict.fromkeys(
        ("NGINX_PROGRAM", "CADDY_PROGRAM"),
        (lambda text: text.startswith("/") and shutil.which(text), "a program's absolute path"),
    ),
    "MONGO_URI": (_is_mongo_uri, "a URI such as mongodb://user:password@host:27017/"),
    "AMQP_URI": (_is_broker_uri, "a URI such as amqp://user:password@host:5672//"),
    "BUS_AT": (
        lambda text: not re.match(r"\w+://|[^?]*/,", text) and _is_broker_uri(f"amqp://{text}"),
        "hosts separated by commas, then the virtual host, such as a:5672,b:5672,c:5672//",
    ),
    "BACKUP_KEYS": (settings.parse_keys, "keys of 32 bytes, written version:base64"),
    "TOKEN_PRIVATE_KEY": (keys.derive_public_key, "a private key in PEM format"),
    "TOKEN_PUBLIC_KEY": (
        lambda pem: load_pem_public_key(pem.encode()),
        "a public key in PEM format",
    ),
}


def find_problems(values: Mapping[str, str]) -> list[str]:
    """Return one message for each bad setting. Messages omit values, which may be secret."""
    generated = {**keys.generate(), "MONGO_URI": "mongodb://127.0.0.1"}  # a local run makes these
    given = {name: value for name, value in values.items() if value or name not in generated}
    with _as_environment(generated | given):
        problems = dict(_broken_rules()) | dict(_reader_errors()) | dict(_outgoing_errors())
        problems |= dict(backup_settings.find_problems(os.environ))
        if not problems and (office := os.environ.get("FIRST_OFFICE")):
            from deploy import first_people  # imports the whole volunteers service

            try:
                first_people.check(office)
            except first_people.BadSetting as error:
                return [str(error)]
    return [f"{name}: {message.rstrip('.')}" for name, message in sorted(problems.items())]


def _broken_rules() -> Iterator[tuple[str, str]]:
    for name, (is_valid, expected) in _RULES.items():
        value = os.environ.get(name)
        if value is None or not (value or name in _EMPTY_IS_AN_ERROR):
            continue
        try:
            valid = is_valid(value)
        except (ValueError, TypeError, KeyError, OSError, ValidationError, PyMongoError):
            valid = False
        if not valid:
            yield name, f"Must be {expected}"


def _reader_errors() -> Iterator[tuple[str, str]]:
    readers = [import_module(f"services.{service}.settings").read for service in SERVICES]
    # The settings that all services share are read once, under the first service's name.
    for read in (partial(settings.read, SERVICES[0]), *readers):
        try:
            read()
        except EnvValidationError as error:
            for name, messages in cast("dict[str, list[object]]", error.error_messages).items():
                yield (
                    name,
                    " ".join(text for text in messages if isinstance(text, str)) or "Invalid",
                )


def _outgoing_errors() -> Iterator[tuple[str, str]]:
    given = outgoing.given()
    readers: list[Callable[[], object]] = [
        partial(outgoing.read_proxy, name) for name in outgoing.PROXY_NAMES if name in given
    ]
    if readers:  # without a proxy, NO_PROXY is meant for other programs
        readers.append(outgoing.read_exemptions)
    if file := given.get("SSL_CERT_FILE"):
        readers.append(partial(authorities.require_readable, file))
    for read in readers:
        try:
            read()
        except BadSetting as error:
            yield error.name, error.problem


@contextmanager
def _as_environment(values: Mapping[str, str]) -> Iterator[None]:
    """Replace the environment, which is where the services' readers look."""
    before = dict(os.environ)
    os.environ.clear()
    os.environ.update(values)
    try:
        yield
    finally:
        os.environ.clear()
        os.environ.update(before)
