"""Create an installation's initial organisations and one account for each role.

Run ``python -m deploy.first_people`` with the volunteers service's environment. ``FIRST_PASSWORDS``
holds the passwords, as JSON by role. If ``FIRST_OFFICE`` is set, only that federation and its
administrator are created. Running it again changes nothing, not even passwords.
"""

import json
import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, NamedTuple

from services.volunteers import settings as own_settings
from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import LEVELS, parse_area_code
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.people.domain.documents import parse_document
from services.volunteers.store import Store
from services.volunteers.workspace.site.operations import (
    BootstrapRecords,
    InitialAccount,
    bootstrap_installation,
    build_first_person,
    first_person_id,
)
from shared import settings
from shared.ids import new_id
from shared.parsing.identity_numbers import check_character
from shared.refusal import Refusal
from shared.storage.mongo import connect

# FIRST_OFFICE is a JSON object with these keys: the federation's name, level and area code, then
# the administrator's name, phone and resident ID number.
_OFFICE_KEYS = ("federation", "level", "code", "name", "phone", "identity")
TREE = {
    "name": "绍兴市妇联",
    "level": "city",
    "code": "330600",
    "children": [
        {
            "name": "柯桥区妇联",
            "level": "county",
            "code": "330603",
            "children": [
                {
                    "name": "青禾镇妇联",
                    "level": "town",
                    "code": "330603100",
                    "children": [
                        {"name": "青禾村妇联", "level": "village", "code": "330603100200"}
                    ],
                }
            ],
        }
    ],
}


class Account(NamedTuple):
    """An initial account. ``organisation`` is a name in the tree; ``identity`` is a resident ID
    number, generated if omitted.
    """

    role: str
    name: str
    birth_date: str
    phone: str
    organisation: str
    identity: str = ""


_TRIAL_ADMINISTRATOR = Account("administrator", "陈晓兰", "1975-03-08", "13805750001", "绍兴市妇联")
ACCOUNTS = (
    _TRIAL_ADMINISTRATOR,
    Account("coordinator", "周雅静", "1982-06-01", "13805750002", "柯桥区妇联"),
    Account("organiser", "林秋月", "1988-09-10", "13805750003", "青禾镇妇联"),
    Account("volunteer", "王小梅", "1968-12-05", "13805750004", "青禾村妇联"),
)


class InitialData(NamedTuple):
    """The initial organisation tree and accounts."""

    tree: Mapping[str, Any]
    accounts: Sequence[Account]


class BadSetting(ValueError):
    """Raised with one line that names what is wrong in FIRST_OFFICE or FIRST_PASSWORDS."""


def parse_first_office(office: str) -> InitialData:
    """Parse FIRST_OFFICE; an empty text stands for the trial tree above."""
    if not office:
        return InitialData(TREE, ACCOUNTS)
    values = _parse("FIRST_OFFICE", office, _OFFICE_KEYS)
    if values["level"] not in LEVELS:
        raise BadSetting("FIRST_OFFICE: level must be city, county, town or village")
    federation = values["federation"]
    identity = values["identity"]
    born = str(parse_document("resident_card", identity).birth_date())
    account = Account("administrator", values["name"], born, values["phone"], federation, identity)
    return InitialData(
        {"name": federation, "level": values["level"], "code": values["code"]}, (account,)
    )


def _parse(setting: str, text: str, keys: Sequence[str]) -> dict[str, Any]:
    template = json.dumps(dict.fromkeys(keys, "…"), ensure_ascii=False)
    try:
        values = json.loads(text)
    except ValueError:
        values = None
    if not isinstance(values, dict):
        raise BadSetting(f"{setting}: not a JSON object; write it as {template}")
    for key in keys:
        value = values.get(key)
        is_numeric_phone = key == "phone" and isinstance(value, int | float)
        if not (is_numeric_phone or (isinstance(value, str) and value.strip())):
            raise BadSetting(
                f"{setting}: {key} is missing or not in quotes; write it as {template}"
            )
    return values


@contextmanager
def _refusals_as_bad_settings(office: str) -> Iterator[None]:
    try:
        yield
    except Refusal as refusal:
        if refusal.field == "password":
            raise BadSetting(f"FIRST_PASSWORDS: {refusal}") from None
        parts = ("FIRST_OFFICE" if office else "trial accounts", refusal.field, str(refusal))
        raise BadSetting(": ".join(filter(None, parts))) from None


def service_context() -> Context:
    general = settings.read("volunteers")
    own = own_settings.read()
    return Context.from_settings(general, Store(connect(general), own), own)


def check(office: str) -> None:
    """Validate FIRST_OFFICE without contacting the database. Raises BadSetting."""
    with _refusals_as_bad_settings(office):
        initial = parse_first_office(office)
        context = service_context()
        name = initial.tree["name"]
        level = initial.tree["level"]
        code = parse_area_code(level, initial.tree["code"], is_district)
        # Both records are built only for the errors that this raises, and are not stored.
        root = new_node(new_id(), name, level, code, None, context.clock())
        build_first_person(_person(initial.accounts[0], None, initial), {name: root}, context)


def _person(account: Account, password: str | None, initial: InitialData) -> InitialAccount:
    # A made-up resident ID number: area code, birth date and serial number, then a check character.
    seventeen = "330603" + account.birth_date.replace("-", "") + "002"
    identity = account.identity or seventeen + check_character(seventeen)
    registration: dict[str, Any] = {
        "name": account.name,
        "sex": parse_document("resident_card", identity).sex(),
        "birth_date": account.birth_date,
        "identity": {"kind": "resident_card", "number": identity},
        "residence_code": initial.tree["code"] if account.identity else "330603",
        "phone": account.phone,
        "password": password,
    }
    # These are (role, organisation's name) pairs. Being a volunteer needs no grant.
    roles = () if account.role == "volunteer" else ((account.role, account.organisation),)
    return InitialAccount(registration, account.organisation, roles)


def create_initial_accounts(passwords_json: str, office: str = "") -> str:
    """Create the initial accounts unless they exist, and return them as JSON.

    A password is empty if the account has another one, after a change or a restore. Trial accounts
    are never added beside a real administrator. Raises BadSetting.
    """
    with _refusals_as_bad_settings(office):
        initial = parse_first_office(office)
        roles = [account.role for account in initial.accounts]
        passwords = _parse("FIRST_PASSWORDS", passwords_json, roles)
        context = service_context()
        if not office and _has_real_administrator(context):
            print("This installation has its own administrator: nobody was added.", file=sys.stderr)
            return "[]"
        people = [
            _person(account, passwords[account.role], initial) for account in initial.accounts
        ]
        result = bootstrap_installation(BootstrapRecords(initial.tree, people), context=context)
    for role, person in zip(roles, result.people, strict=True):
        if not context.store.passwords.verify(passwords[role], person["password_hash"]):
            passwords[role] = ""
    accounts = [
        {**account._asdict(), "password": passwords[account.role]} for account in initial.accounts
    ]
    for account in accounts:
        del account["identity"]
    return json.dumps(accounts, ensure_ascii=False)


def _has_real_administrator(context: Context) -> bool:
    """Return whether there is an administrator, although the trial one does not exist."""
    phone = f"+86{_TRIAL_ADMINISTRATOR.phone}"  # whatever PHONE_REGION is
    trial = _TRIAL_ADMINISTRATOR._replace(phone=phone)
    trial_id = first_person_id(_person(trial, None, InitialData(TREE, ACCOUNTS)), context)
    return context.store.people.has_administrator() and not context.store.people.find(trial_id)


if __name__ == "__main__":
    try:
        print(
            create_initial_accounts(
                os.environ.get("FIRST_PASSWORDS", ""), os.environ.get("FIRST_OFFICE", "")
            )
        )
    except BadSetting as error:
        sys.exit(f"Error: {error}")
