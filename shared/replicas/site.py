"""Site branding: the name, colour, logo and text used on pages, posters and certificates.

Each service's ``site`` collection has the site's document, and one for each branch with settings of
its own, in which None means inherited. The volunteers service owns them, and the others replicate
them in their ``keep_site`` handlers. A branch is an organisation directly under the top one.
"""

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from shared.replicas.replica import Replica
from shared.storage.mongo import Db

COLLECTION = ID = "site"
TEXT_FIELDS = (
    *("name", "name_en", "colour", "welcome", "welcome_en", "contact"),
    *("filing", "police_filing"),
)
"""The text fields of the ``site_changed`` event."""
PUBLISHED_FIELDS = (*TEXT_FIELDS, "logo", "logo_version", "hidden_areas")
BRANCH_FIELDS = tuple(name for name in PUBLISHED_FIELDS if name not in ("filing", "police_filing"))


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

    def name_in(self, language: str) -> str:
        """Return the name in ``language``, falling back to the Chinese one."""
        return self.name if language == "zh" else self.name_en or self.name

    @property
    def police_filing_url(self) -> str:
        """The filing's entry in the register of the Ministry of Public Security."""
        code = "".join(filter(str.isdigit, self.police_filing))
        return f"https://beian.mps.gov.cn/#/query/webSearch?code={code}"


def create_replica(database: Db) -> Replica:
    """Return the service's replica of the site settings."""
    return Replica(database, COLLECTION, "site_id", PUBLISHED_FIELDS)


def load_site(database: Db, branch_id: str = "") -> Site:
    """Load the settings of the site or of a branch, in one query."""
    fields = (*TEXT_FIELDS, "logo_version", "hidden_areas")
    rows = database[COLLECTION].find({"_id": {"$in": [ID, branch_id]}}, fields)
    records = {row["_id"]: row for row in rows}
    return resolve_site(records.get(ID, {}), records.get(branch_id, {}))


def resolve_site(site: Mapping[str, Any], branch: Mapping[str, Any]) -> Site:
    """Lay a branch's settings over the site's.

    A branch with its own Chinese name or welcome does not inherit the site's English one.
    """
    own = {name: branch[name] for name in BRANCH_FIELDS if branch.get(name) is not None}
    untranslated = {f"{name}_en": "" for name in ("name", "welcome") if name in own}
    return _read({**site, **untranslated, **own})


def load_logo(database: Db, version: str = "") -> bytes | None:
    """Return the logo with this version as PNG, by default the site's. None if there is none."""
    query = {"logo_version": version} if version else {"_id": ID}
    record = database[COLLECTION].find_one(query, {"logo": 1}) or {}
    return base64.b64decode(record["logo"]) if record.get("logo") else None


@dataclass(frozen=True, slots=True)
class Letterhead:
    """The name and logo at the top of a PDF."""

    name: str
    logo: bytes | None


def letterhead(database: Db, language: str, branch_id: str = "") -> Letterhead:
    """Return the letterhead in ``language``."""
    site = load_site(database, branch_id)
    logo = load_logo(database, site.logo) if site.logo else None
    return Letterhead(site.name_in(language), logo)


def _read(record: Mapping[str, Any]) -> Site:
    values = {name: record[name] for name in TEXT_FIELDS if name in record}
    return Site(
        **values,
        logo=record.get("logo_version") or "",
        hidden_areas=tuple(record.get("hidden_areas", ())),
    )
