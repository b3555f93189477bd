"""Create an installation's first organisations and accounts, and update the site's settings.

There are two ways to set up, neither with a signed-in user. The set-up tooling calls
``bootstrap_installation``, which is safe to rerun and does not overwrite later edits. In the
browser, the holder of a link from ``issue_setup_link`` submits the form for ``set_up_office``.
"""

import base64
import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import check_placement, parse_area_code
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.organisations.store.queries import retry_on_conflict
from services.volunteers.core.people.domain.roles import ROLES, check_adult
from services.volunteers.core.records.domain.types import Organisation, RoleGrant, Volunteer
from services.volunteers.core.registration.operations.register import Registration, build_person
from services.volunteers.core.registration.operations.staff import StaffDetails, build_staff_account
from services.volunteers.store import Store
from services.volunteers.workspace.site.domain import (
    AlreadySetUp,
    SetupLinkInvalid,
    parse_police_filing,
)
from shared.ids import command_id, id_from, new_id
from shared.parsing.phones import parse_phone
from shared.pictures import resize_logo
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class InitialAccount:
    """An account to create during bootstrap.

    ``registration`` holds the Registration fields except organisation and consent. ``organisation``
    is a name in the tree, and ``roles`` are (role, organisation name) pairs.
    """

    registration: Mapping[str, Any]
    organisation: str
    roles: Sequence[tuple[str, str]] = ()


@dataclass(frozen=True, slots=True)
class BootstrapRecords:
    """The organisations and accounts to create.

    ``tree`` is {"name", "level", "code"?, "children"?: […]}, with unique names.
    """

    tree: Mapping[str, Any]
    people: Sequence[InitialAccount]


@dataclass(frozen=True, slots=True)
class BootstrapResult:
    """The resulting organisations by name, and the accounts in the order given."""

    organisations: dict[str, Organisation]
    people: list[Volunteer]


def bootstrap_installation(initial: BootstrapRecords, *, context: Context) -> BootstrapResult:
    """Create those records that are missing in one transaction and return the current records.

    Raises a Refusal if a record is invalid, and AlreadySetUp after set-up in the browser.
    """
    store = context.store
    at = context.clock()
    tree: dict[str, Organisation] = {}
    new_nodes = list(_missing_nodes(initial.tree, None, (), tree, store, at))
    ids = [first_person_id(person, context) for person in initial.people]
    new_people = [
        build_first_person(person, tree, context)
        for person, person_id in zip(initial.people, ids, strict=True)
        if store.people.find(person_id) is None
    ]

    def work(session: ClientSession) -> None:
        store.organisations.lock(session)
        if store.setup.completed_by(session):
            raise AlreadySetUp()
        for node in new_nodes:
            store.organisations.insert(node, at, session)
        for person in new_people:
            store.people.insert(person, session)
        name_site(initial.tree["name"], store, at, session)
        store.setup.revoke_links(session)
        if (
            len(initial.people) == len(new_people) == 1
        ):  # a real office; a trial has one of each role
            store.setup.change_checklist(is_open=True, skipped={}, session=session)

    if new_nodes or new_people or not store.site.get()["revision"]:
        store.transaction(work)
    return BootstrapResult(tree, [store.people.get(person_id) for person_id in ids])


def name_site(
    name: str, store: Store, at: datetime, session: ClientSession, hidden_areas: Sequence[str] = ()
) -> None:
    """Name the site after its first organisation, unless it has settings already."""
    if not (site := store.site.get(session))["revision"]:
        store.site.change(site, {"name": name, "hidden_areas": [*hidden_areas]}, at, session)


def _missing_nodes(
    outline: Mapping[str, Any],
    parent: Organisation | None,
    ancestor_names: tuple[str, ...],
    tree: dict[str, Organisation],
    store: Store,
    at: datetime,
) -> Iterator[Organisation]:
    """Add the outline's node and its descendants to ``tree``; yield those not stored yet."""
    name = outline["name"]
    if name in tree:
        raise ValueError(f"duplicate organisation name in the plan: {name}")
    names = (*ancestor_names, name)
    node_id = id_from("first organisation", *names)
    node = store.organisations.find(node_id)
    if node is None:
        check_placement(outline["level"], parent)
        code = parse_area_code(outline["level"], outline.get("code"), is_district)
        node = new_node(node_id, name, outline["level"], code, parent, at)
        yield node
    tree[name] = node
    for child in outline.get("children", ()):
        yield from _missing_nodes(child, node, names, tree, store, at)


def first_person_id(account: InitialAccount, context: Context) -> str:
    """Derive the id from phone and name, so that a second run finds the record."""
    phone = parse_phone(account.registration["phone"], context.settings.phone_region)
    return id_from("first person", phone, account.registration["name"])


def build_first_person(
    account: InitialAccount, tree: Mapping[str, Organisation], context: Context
) -> Volunteer:
    """Validate a person and build the record with roles and password. Needs no database."""
    at = context.clock()
    organisation = tree[account.organisation]
    registration = Registration(
        **account.registration,
        organisation_id=organisation["_id"],
        consent_version=context.settings.consent_version,
    )
    person = build_person(
        registration,
        person_id=first_person_id(account, context),
        organisation=organisation,
        context=context,
        at=at,
        by=None,
    )
    person["grants"] = [first_grant(role, tree[name], at) for role, name in account.roles]
    if account.roles:
        check_adult(person, context.today)
    if registration.password is not None:
        person["password_hash"] = context.store.passwords.hash(registration.password)
    return context.store.people.prepare_insert(person, at)


def first_grant(role: str, organisation: Organisation, at: datetime) -> RoleGrant:
    """Build a role grant issued by the system rather than by a user."""
    if role not in ROLES:
        raise ValueError(f"unknown role: {role}")
    return {
        "role": role,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "by": None,
        "at": at,
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficeSetup(StaffDetails):
    """The set-up form. The organisation's fields are empty when an organisation exists."""

    federation: str = ""
    level: str = ""
    code: str | None = None
    is_cadre: bool = False  # the founder also does the office's daily work, as its coordinator
    hidden_areas: Sequence[str] = ()


def issue_setup_link(public_url: str, *, context: Context) -> str | None:
    """Return a new link to the set-up page, or None once there is an administrator."""
    if context.store.people.has_administrator():
        return None
    return context.store.setup.add_link(public_url, context.clock())


def check_link(token: str, context: Context, session: ClientSession | None = None) -> None:
    """Raise AlreadySetUp or SetupLinkInvalid unless the token may set up this installation."""
    if context.store.people.has_administrator(session):
        raise AlreadySetUp()
    if not context.store.setup.is_valid(token, context.clock(), session):
        raise SetupLinkInvalid()


def set_up_office(token: str, form: OfficeSetup, *, context: Context) -> Volunteer:
    """Write organisation, administrator and site name in one transaction; return the administrator.

    An organisation without an administrator, which a failed ``first-people`` may have left behind,
    is adopted. Raises AlreadySetUp, SetupLinkInvalid and refusals that name a field.
    """
    store = context.store
    at = context.clock()
    person_id = command_id()

    def work(session: ClientSession) -> Volunteer:
        store.organisations.lock(session)
        if store.setup.completed_by(session) == person_id:  # the same form, sent twice
            return store.people.get(person_id, session)
        check_link(token, context, session)
        root = store.organisations.find_root(session)
        if root is None:
            code = parse_area_code(form.level, form.code, is_district)
            root = new_node(new_id(), form.federation, form.level, code, None, at)
            store.organisations.insert(root, at, session)
        person = build_staff_account(form, person_id, root, context)
        person["grants"] = [first_grant("administrator", root, at)]
        if form.is_cadre:
            person["grants"].append(first_grant("coordinator", root, at))
        store.people.insert(store.people.prepare_insert(person, at), session)
        name_site(root["name"], store, at, session, form.hidden_areas)
        store.setup.complete(person_id, at, session)
        store.setup.change_checklist(is_open=True, skipped={}, session=session)
        return person

    return store.transaction(work)


def encode_logo(upload: bytes) -> dict[str, str]:
    """Return the stored fields of a logo. Raises PhotoTooLarge, NotAPhoto."""
    picture = resize_logo(upload)
    version = hashlib.sha256(picture).hexdigest()[:12]
    return {"logo": base64.b64encode(picture).decode(), "logo_version": version}


def change_site(
    fields: dict[str, Any],
    *,
    actor: Identity,
    context: Context,
    logo: bytes = b"",
    without_logo: bool = False,
) -> None:
    """Save the site settings idempotently.

    ``logo`` is the uploaded file. If it is empty, the current logo is kept unless ``without_logo``
    is set. Raises OutOfScope, PhotoTooLarge, NotAPhoto, PoliceFilingUnreadable, SharesAboveLimit.
    """
    actor.must_reach("administrator", context.store.organisations.root()["path"])
    changes = dict(fields)
    budget = context.store.sms_counts.load_budget()
    if (total := changes.get("sms_code_limit", budget.total)) < budget.total:
        replace(budget, total=total).check()
    if number := changes.get("police_filing"):
        changes["police_filing"] = parse_police_filing(number)
    if logo:
        changes |= encode_logo(logo)
    elif without_logo:
        changes |= {"logo": None, "logo_version": ""}

    def write() -> None:
        before = context.store.site.get()
        if any(before[name] != value for name, value in changes.items()):
            context.store.site.change(before, changes, context.clock())

    retry_on_conflict(write)
