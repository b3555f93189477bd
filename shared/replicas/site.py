"""Site branding: the name, colour, logo and text used on pages, posters and certificates.

Each service has one document in its ``site`` collection. The volunteers service owns it, and the
others replicate it from ``site_changed`` events in their ``keep_site`` handlers.
"""

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from shared.replicas.volunteers import Replica
from shared.storage.mongo import Db

COLLECTION = ID = "site"
TEXT_FIELDS = (
    *("name", "name_en", "colour", "welcome", "welcome_en", "contact"),
    *("filing", "police_filing"),
)
"""The text fields of the ``site_changed`` event."""
PUBLISHED_FIELDS = (*TEXT_FIELDS, "logo", "logo_version", "hidden_areas")


@dataclass(frozen=True, slots=True)
class Site:
    """The site settings. ``logo`` is the logo's version, which is part of its URL."""

    name: str = ""
    name_en: str = ""
    colour: str = "red"
    welcome: str = ""
    welcome_en: str = ""
    contact: str = ""
    filing: str = ""  # the website's ICP registration number
    logo: str = ""
    hidden_areas: tuple[str, ...] = ()  # keys of shared.pages.menu.OPTIONAL_AREAS
    police_filing: str = ""  # 公安备案号

    @property
    def police_filing_url(self) -> str:
        """The filing's entry in the register of the Ministry of Public Security."""
        code = "".join(filter(str.isdigit, self.police_filing))
        return f"https://beian.mps.gov.cn/#/query/webSearch?code={code}"


def create_replica(database: Db) -> Replica:
    """Return the service's replica of the site settings."""
    return Replica(database, COLLECTION, "site_id", PUBLISHED_FIELDS)


def load_site(database: Db) -> Site:
    """Load the current site settings."""
    record = database[COLLECTION].find_one(
        {"_id": ID}, {**dict.fromkeys(TEXT_FIELDS, 1), "logo_version": 1, "hidden_areas": 1}
    )
    return _read(record or {})


def load_logo(database: Db) -> bytes | None:
    """Return the logo as PNG, or None if there is none."""
    record = database[COLLECTION].find_one({"_id": ID}, {"logo": 1}) or {}
    return base64.b64decode(record["logo"]) if record.get("logo") else None


@dataclass(frozen=True, slots=True)
class Letterhead:
    """The name and logo at the top of a PDF."""

    name: str
    logo: bytes | None


def letterhead(database: Db, language: str) -> Letterhead:
    """Return the letterhead in ``language``, falling back to the Chinese name."""
    site = load_site(database)
    name = site.name if language == "zh" else site.name_en or site.name
    return Letterhead(name, load_logo(database) if site.logo else None)


def _read(record: Mapping[str, Any]) -> Site:
    values = {name: record[name] for name in TEXT_FIELDS if name in record}
    return Site(
        **values,
        logo=record.get("logo_version") or "",
        hidden_areas=tuple(record.get("hidden_areas", ())),
    )
