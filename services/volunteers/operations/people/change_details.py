"""Change a volunteer's record; errors are put right (Measures, articles 12 and 13)."""

from collections.abc import Mapping, Sequence
from typing import Any

from pymongo.errors import DuplicateKeyError

from services.volunteers.context import Context
from services.volunteers.domain import documents, names, roles, volunteers
from services.volunteers.domain.ages import Ages, check_age
from services.volunteers.domain.days import read_day
from services.volunteers.domain.organisations import read_area
from services.volunteers.operations.accounts.confirm_password import confirm_password
from services.volunteers.operations.accounts.set_password import sign_in_changed
from services.volunteers.operations.people.register_volunteer import check_phone, read_guardian
from services.volunteers.store import Store
from services.volunteers.store.districts import is_district
from services.volunteers.store.phones import read_phone
from services.volunteers.store.records import again
from shared.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import Fact

_AS_GIVEN = ("sex", "email", "wants_email", "language")


def change_details(
    volunteer_id: str,
    typed: Mapping[str, Any],
    *,
    actor: Identity,
    context: Context,
    trust_recent_sign_in: bool = False,
) -> Document:
    """The record after the change; ``typed`` holds only what shall change.

    The routes decide which fields: a volunteer's own, or with a coordinator also name, sex, birth
    date, document, guardian and qualifications; these last are never one's own to give. Raises
    OutOfScope, RanksAbove, OwnQualification, AlreadyRegistered, StandingUnfit, and refusals that
    name the field; for one's own phone and e-mail also PasswordNeeded and PasswordDiffers.
    Only the API may ``trust_recent_sign_in`` instead: browsers are left unattended.
    """
    if actor.volunteer_id == volunteer_id and "qualifications" in typed:
        raise volunteers.OwnQualification(field="qualifications")

    def work() -> Document:
        person = context.store.people.get(volunteer_id)
        _check_actor(person, actor, context.store)
        if person["status"] == "left":
            raise volunteers.StandingUnfit()
        wanted = _read(person, typed, context)
        if "organisation_path" in wanted and actor.volunteer_id != volunteer_id:
            actor.must_reach("coordinator", wanted["organisation_path"])
        changes = {key: value for key, value in wanted.items() if person.get(key) != value}
        if not changes:
            return person
        reached = [name for name in ("phone", "email") if name in changes]
        if reached and actor.volunteer_id == volunteer_id:
            confirm_password(
                typed.get("password"), actor=actor, context=context, always=not trust_recent_sign_in
            )
        changes |= _givers(person, reached, actor, context.store)
        events = [sign_in_changed(person, name, context.clock()) for name in reached]
        return _save(person, changes, events, context)

    changed = again(work)
    context.store.accesses.note(actor.volunteer_id, [volunteer_id], "change", context.clock())
    return changed


def _givers(
    person: Document, reached: Sequence[str], actor: Identity, store: Store
) -> dict[str, Any]:
    """Who gave the phone and the e-mail as they are now; a code that comes there is hers alone
    where she did."""
    if not reached:
        return {}
    by = None if actor.volunteer_id == person["_id"] else actor.volunteer_id
    given = {"sms" if name == "phone" else name: by for name in reached}
    return {"reached_by": {**store.accesses.givers(person), **given}}


def _save(
    person: Document, changes: dict[str, Any], events: Sequence[Fact], context: Context
) -> Document:
    told = "qualifications" if set(changes) == {"qualifications"} else "details"
    if "reached_by" in changes:
        context.store.own_codes.end(person["_id"])
    try:
        return context.store.people.change(
            person, changes, told=told, at=context.clock(), events=events
        )
    except DuplicateKeyError:
        raise volunteers.AlreadyRegistered() from None


def _check_actor(person: Document, actor: Identity, store: Store) -> None:
    if actor.volunteer_id != person["_id"]:
        actor.must_reach("coordinator", person["organisation_path"])
        roles.check_rank(store.people.authority(actor.volunteer_id), person)


def _read(person: Document, typed: Mapping[str, Any], context: Context) -> dict[str, Any]:
    """The fields in their one spelling, each checked alone and together with the others."""
    wanted = {key: typed[key] for key in _AS_GIVEN if key in typed}
    wanted |= volunteers.told(typed)
    if "qualifications" in typed:
        wanted["qualifications"] = volunteers.words(typed["qualifications"], field="qualifications")
    if "name" in typed:
        wanted["name"] = names.read_name(typed["name"])
    if "phone" in typed:
        wanted["phone"] = read_phone(typed["phone"], context.settings.phone_region)
        if wanted["phone"] != person["phone"]:
            check_phone(wanted["phone"], context)
    if "residence_code" in typed:
        wanted["residence_code"] = read_area(typed["residence_code"], is_district)
    if "organisation_id" in typed:
        chosen = context.store.organisations.chosen(
            typed["organisation_id"], field="organisation_id"
        )
        wanted |= {"organisation_id": chosen["_id"], "organisation_path": chosen["path"]}
    if typed.keys() & {"sex", "birth_date", "identity", "guardian"}:
        wanted |= _read_real_person(person, typed, context)
    whole = {**person, **wanted}
    volunteers.check_mail(whole["email"], whole["wants_email"])
    return wanted


def _read_real_person(
    person: Document, typed: Mapping[str, Any], context: Context
) -> dict[str, Any]:
    """Birth date, sex, document and guardian, held against each other as at registration."""
    at = context.clock()
    wanted: dict[str, Any] = {}
    if "identity" in typed:
        given = typed["identity"]
        document = documents.read_document(
            given["kind"], given["number"], given.get("country") or ""
        )
        if document != context.store.vault.open(person["identity"], person["_id"]):
            wanted["identity"] = context.store.vault.seal(document, person["_id"])
        if person.get("by_name_only"):  # what was written down on site was a guess
            wanted["by_name_only"] = False
            typed = {**_told_by(document), **typed}
    else:
        document = context.store.vault.open(person["identity"], person["_id"])
    if "guardian" in typed:
        guardian = read_guardian(typed["guardian"], context.settings, at)
        if not _same_but_for_the_moment(guardian, person["guardian"]):
            wanted["guardian"] = guardian
    birth_date = read_day(typed.get("birth_date", person["birth_date"]))
    documents.compare(document, birth_date, typed.get("sex", person["sex"]))
    ages = Ages(
        context.settings.minimum_age,
        context.settings.accompanied_age,
        context.settings.guardian_age,
    )
    today = at.astimezone(context.zone).date()
    check_age(birth_date, today, wanted.get("guardian", person["guardian"]), ages)
    sex = {"sex": typed["sex"]} if "sex" in typed else {}
    return {**wanted, **sex, "birth_date": birth_date.isoformat()}


def _told_by(document: documents.IdentityDocument) -> dict[str, str]:
    """Birth date and sex, as far as the number tells them."""
    told = {"birth_date": document.birth_date(), "sex": document.sex()}
    return {name: str(value) for name, value in told.items() if value is not None}


def _same_but_for_the_moment(
    one: Mapping[str, Any] | None, other: Mapping[str, Any] | None
) -> bool:
    """The same guardian sent again has not consented again."""
    return {**(one or {}), "consented_at": None} == {**(other or {}), "consented_at": None}
