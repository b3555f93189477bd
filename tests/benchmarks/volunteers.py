"""Fill an installation with signed-in volunteers, at a fraction of the cost of registering each.

They come from an imported workbook, and their tokens are signed with the installation's key.
"""

import json
from collections.abc import Iterable
from datetime import date, timedelta

from pymongo import MongoClient

from deploy.county.waiting import wait_for
from shared.ids import new_id
from shared.json_types import JsonDict
from shared.parsing.identity_numbers import check_character
from shared.security.auth import Identity
from shared.security.tokens import sign
from shared.spreadsheets import write_xlsx
from tests.benchmarks.installation import Installation

_COORDINATOR_PHONE = "13805750002"
_PHONE_PREFIX = "1370"
HEADINGS = ("姓名", "身份证号", "手机号", "居住区域代码", "本人同意")
_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def person(index: int) -> tuple[str, str, str]:
    """Return an invented name, identity number and phone number."""
    digits = f"330102{date(1950, 1, 1) + timedelta(days=index):%Y%m%d}002"
    name = "王李张刘陈"[index % 5] + chr(0x5A00 + index % 97) + chr(0x82B0 + index % 89)
    return name, digits + check_character(digits), f"{_PHONE_PREFIX}{index:07}"


def build_workbook(indexes: range) -> bytes:
    return write_xlsx(HEADINGS, [(*person(index), "330603", "是") for index in indexes], "名单")


def add_volunteers(system: Installation, indexes: range, town_id: str = "") -> list[str]:
    """Import these people, wait until every service knows them, and return their access tokens.

    They join the given town, or else the organiser's.
    """
    town_id = town_id or system.rush.town_id
    return sign_tokens(
        system, import_volunteers(system, build_workbook(indexes), len(indexes), town_id)
    )


def import_volunteers(
    system: Installation, workbook: bytes, count: int, town_id: str
) -> list[JsonDict]:
    """Import a workbook of ``count`` people, and return their ids, numbers and names."""
    client, secrets = system.rush.client, json.loads((system.folder / "secrets.json").read_text())
    credentials = {"phone": _COORDINATOR_PHONE, "password": secrets["FIRST_coordinator"]}
    coordinator = client.send_ok("POST", "/api/v1/sessions", credentials)["access_token"]
    with MongoClient[JsonDict](system.mongo_uri) as mongo:
        people = mongo["kindhours_volunteers"]["people"]
        known = set(people.distinct("_id"))
        path, file = "/api/v1/imports/volunteers", ("people.xlsx", workbook, _XLSX)
        job = client.upload(path, file, token=coordinator, key=new_id(), organisation_id=town_id)

        def is_imported() -> bool:
            progress = client.get(f"{path}/{job['id']}", coordinator)
            if progress["state"] in ("waiting", "writing"):
                return False
            if progress["written"] != count:
                raise RuntimeError(f"the import is incomplete: {progress}")
            return True

        wait_for(is_imported, "the import of volunteers", seconds=600)
        replicas = mongo["kindhours_activities"]["people"]
        expected = len(known) + count
        wait_for(lambda: replicas.estimated_document_count() >= expected, "replicas", seconds=300)
        rows = [row for row in people.find({}, ["number", "name"]) if row["_id"] not in known]
    system.wait_until_quiet()
    return rows


def sign_tokens(system: Installation, rows: Iterable[JsonDict]) -> list[str]:
    """Return an access token for each profile, which needs its number and name."""
    secrets = json.loads((system.folder / "secrets.json").read_text())
    identities = (
        Identity(row["_id"], row["number"], session_id=new_id(), name=row["name"]) for row in rows
    )
    key, now = secrets["TOKEN_PRIVATE_KEY"], system.rush.clock.now()
    return [sign(identity, key, at=now, minutes=24 * 60) for identity in identities]
