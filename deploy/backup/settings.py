"""The settings of the nightly backup: its folder and its copies."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

from deploy import layout
from deploy.local.discovery import STATE
from shared.settings import DEFAULT_TIMEZONE

_S3_REQUIRED = tuple(
    f"BACKUP_S3_{part}" for part in ("ENDPOINT", "REGION", "BUCKET", "ACCESS_KEY", "SECRET_KEY")
)
_S3_OPTIONAL = ("BACKUP_S3_PREFIX", "BACKUP_S3_ADDRESSING")
# Setting -> (pattern for the whole value, description for the error). An empty value is not set.
_FORMATS = {
    "BACKUP_NIGHTLY": ("yes|no", "yes or no"),
    "BACKUP_FOLDER": ("/.*", "an absolute path"),
    "BACKUP_COPY_FOLDER": ("/.*", "an absolute path"),
    "BACKUP_S3_ENDPOINT": (
        r"https?://(\[[0-9a-f:]+\]|[a-z0-9]+([.-]+[a-z0-9]+)*)(:[1-9]\d{0,4})?/?",
        "a URL without a path, such as https://cos.ap-guangzhou.myqcloud.com",
    ),
    "BACKUP_S3_REGION": (r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", "a region such as ap-guangzhou"),
    "BACKUP_S3_BUCKET": (r"[a-z0-9][a-z0-9-]{1,61}[a-z0-9]", "a name such as backups-1250000000"),
    "BACKUP_S3_ACCESS_KEY": ("[!-~]+", "the key's id, without spaces"),
    "BACKUP_S3_SECRET_KEY": ("[!-~]+", "the secret key, without spaces"),
    "BACKUP_S3_PREFIX": (r"[\w-][\w.-]*(/[\w-][\w.-]*)*/?", "a path such as kindhours/county"),
    "BACKUP_S3_ADDRESSING": ("virtual|path|domain", "virtual, path or domain"),
}


@dataclass(frozen=True, slots=True)
class S3Settings:
    """A bucket. With ``is_virtual_hosted``, its name is part of the host name.

    With ``has_own_domain``, the endpoint leads to the bucket, whose name is not sent.
    """

    endpoint: str
    region: str
    bucket: str
    prefix: str
    is_virtual_hosted: bool
    access_key: str = field(repr=False)
    secret_key: str = field(repr=False)
    has_own_domain: bool = False

    @property
    def address(self) -> str:
        if self.has_own_domain:
            return f"{self.endpoint}/{self.prefix}"
        return f"{self.endpoint}/{self.bucket}/{self.prefix}"


@dataclass(frozen=True, slots=True)
class BackupSettings:
    folder: Path
    zone: ZoneInfo
    is_enabled: bool = True
    # Only the default folder is created. A missing BACKUP_FOLDER may be a disk that is not mounted,
    # so it fails the backup.
    creates_folder: bool = False
    copy_folder: Path | None = None
    s3: S3Settings | None = None

    @property
    def copy_addresses(self) -> list[str]:
        addresses = (self.copy_folder, self.s3 and self.s3.address)
        return [str(address) for address in addresses if address]


class BadSettings(Exception):
    """Raised for invalid settings; the message names them without quoting their values."""

    def __init__(self, problems: Mapping[str, str]) -> None:
        super().__init__("; ".join(f"{name}: {text}" for name, text in problems.items()))
        self.names = ", ".join(problems)


def read(values: Mapping[str, str]) -> BackupSettings:
    """Read the settings. Raises BadSettings."""
    if problems := dict(find_problems(values)):
        raise BadSettings(problems)
    copy_folder = values.get("BACKUP_COPY_FOLDER")
    return BackupSettings(
        folder=backup_folder(values),
        zone=ZoneInfo(values.get("TIMEZONE") or DEFAULT_TIMEZONE),
        is_enabled=values.get("BACKUP_NIGHTLY") != "no",
        creates_folder=not values.get("BACKUP_FOLDER"),
        copy_folder=Path(copy_folder) if copy_folder else None,
        s3=_read_s3(values) if values.get("BACKUP_S3_ENDPOINT") else None,
    )


def backup_folder(values: Mapping[str, str]) -> Path:
    if chosen := values.get("BACKUP_FOLDER"):
        return Path(chosen)
    is_installed_server = STATE == layout.DATA
    return layout.BACKUPS if is_installed_server else STATE / "backups"


def find_problems(values: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield the name of each bad setting and what it must be."""
    for name, (pattern, expected) in _FORMATS.items():
        if values.get(name) and not re.fullmatch(pattern, values[name], re.ASCII):
            yield name, f"Must be {expected}"
    if any(values.get(name) for name in (*_S3_REQUIRED, *_S3_OPTIONAL)):
        for name in _S3_REQUIRED:
            if not values.get(name):
                yield name, "Must be set to copy backups to S3"
    names_bucket = f"://{values.get('BACKUP_S3_BUCKET')}." in values.get("BACKUP_S3_ENDPOINT", "")
    if names_bucket and values.get("BACKUP_S3_ADDRESSING") != "domain":
        yield (
            "BACKUP_S3_ENDPOINT",
            "Must not include the bucket's name, unless BACKUP_S3_ADDRESSING=domain",
        )
    if (copy := values.get("BACKUP_COPY_FOLDER")) and Path(copy) == backup_folder(values):
        yield "BACKUP_COPY_FOLDER", "Must differ from BACKUP_FOLDER"


def _read_s3(values: Mapping[str, str]) -> S3Settings:
    endpoint = values["BACKUP_S3_ENDPOINT"]
    # A bucket's name can be put in front of "s3.example.com", but not of "10.0.0.5" or "minio".
    # Those get it in the path by default.
    has_domain = re.search(r"\.[a-z][a-z0-9-]*$", urlsplit(endpoint).hostname or "")
    addressing = values.get("BACKUP_S3_ADDRESSING") or ("virtual" if has_domain else "path")
    prefix = (values.get("BACKUP_S3_PREFIX") or "kindhours").rstrip("/") + "/"
    return S3Settings(
        endpoint=endpoint.rstrip("/"),
        region=values["BACKUP_S3_REGION"],
        bucket=values["BACKUP_S3_BUCKET"],
        prefix=prefix,
        is_virtual_hosted=addressing == "virtual",
        access_key=values["BACKUP_S3_ACCESS_KEY"],
        secret_key=values["BACKUP_S3_SECRET_KEY"],
        has_own_domain=addressing == "domain",
    )
