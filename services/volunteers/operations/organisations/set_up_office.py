"""Create an installation's organisation and first administrator through a one-time link."""

from dataclasses import dataclass, field

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import documents
from services.volunteers.domain.ages import GuardianNeeded, TooYoung
from services.volunteers.domain.organisations import parse_area_code
from services.volunteers.domain.records import Volunteer
from services.volunteers.domain.setup import (
    AdministratorTooYoung,
    AlreadySetUp,
    RequiredWithoutIdentity,
    SetupLinkInvalid,
)
from services.volunteers.domain.unverified import build_external_key, placeholder_document
from services.volunteers.operations.organisations.add_organisation import new_node
from services.volunteers.operations.organisations.bootstrap import (
    first_grant,
    name_site,
)
from services.volunteers.operations.people.register_volunteer import Registration, build_person
from services.volunteers.store.districts import is_district
from shared.ids import command_id, new_id


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficeSetup:
    """The set-up form. The organisation's fields are empty when an organisation exists."""

    federation: str = ""
    level: str = ""
    code: str | None = None
    name: str
    phone: object
    identity: dict[str, str] | None = field(repr=False)
    birth_date: str | None
    sex: str | None
    password: str = field(repr=False)
    consent_version: str | None
    language: str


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

    An organisation without an administrator, which a failed ``first-people`` of an earlier release
    left behind, is adopted. Raises AlreadySetUp, SetupLinkInvalid and refusals that name a field.
    """
    store, at, person_id = context.store, context.clock(), command_id()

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
        registration = _build_registration(form, root["_id"], person_id)
        person = build_person(
            registration, person_id=person_id, organisation=root, context=context, at=at, by=None
        )
        person["grants"] = [first_grant("administrator", root, at)]
        person["password_hash"] = store.passwords.hash(form.password)
        store.people.insert(store.people.prepare_insert(person, at), session)
        name_site(root["name"], store, at, session)
        store.setup.complete(person_id, at, session)
        return person

    try:
        return store.transaction(work)
    except (TooYoung, GuardianNeeded):
        raise AdministratorTooYoung(field="birth_date") from None


def _build_registration(form: OfficeSetup, organisation_id: str, person_id: str) -> Registration:
    if form.identity:
        document = documents.parse_document(documents.RESIDENT_CARD, form.identity["number"])
    else:
        document = placeholder_document(build_external_key(organisation_id, "set-up", person_id))
    birth_date, sex = form.birth_date or document.birth_date(), form.sex or document.sex()
    if not birth_date or not sex:
        raise RequiredWithoutIdentity(field="sex" if birth_date else "birth_date")
    return Registration(
        name=form.name,
        sex=sex,
        birth_date=str(birth_date),
        identity={},
        document=document,
        residence_code=None,
        phone=form.phone,
        organisation_id=organisation_id,
        consent_version=form.consent_version,
        language=form.language,
        password=form.password,
    )
