"""The page on which a member's volunteers are added and removed."""

from flask import Response

from services.registers.context import Context
from services.registers.records.committee import domain
from services.registers.records.committee.cases.contacts import (
    add_contacts,
    list_contacts,
    remove_contact,
)
from services.registers.records.committee.cases.records import MEMBERS, MEMBERS_URL
from shared.cases import CaseRepository, Record
from shared.cases.refusals import FieldMissing
from shared.pages import Form, Undo, done, show, t
from shared.parsing.cells import split_list
from shared.people.directory import Directory
from shared.people.namesakes import Namesakes
from shared.web import current

_FIELD = "volunteer_ids"


def contacts_page(key: str, context: Context) -> Response:
    by = current()
    url = f"{MEMBERS_URL}/{key}/volunteers"
    form = Form()
    member = CaseRepository(MEMBERS, context).get(key, by=by)
    people, absent = list_contacts(member, context)
    if form.sent and (removed := form.submitted.get("remove")):
        remove_contact(key, removed, by, context)
        undos = (Undo(url, {_FIELD: row["number"]}) for row in people if row["_id"] == removed)
        return done(
            url,
            "已从联系名单中移除。",
            "Removed from her list of volunteers.",
            undo=next(undos, None),
        )
    if form.sent and form.attempt(
        lambda: add_contacts(key, _find(form.value(_FIELD), member, context), by, context)
    ):
        return done(url, "已加入联系名单。", "Added to her list of volunteers.")
    return show(
        "committee/contacts.html",
        title=t("联系志愿者", "Contact volunteers"),
        status=form.status,
        back=(f"{MEMBERS_URL}/{key}", member["title"]),
        form=form,
        people=people,
        absent=absent,
        name_of=Namesakes(people).label,
        homes=context.store.replicas.organisations({row["organisation_id"] for row in people}),
        is_in_office=domain.can_keep_in_touch(member),
    )


def _find(text: str, member: Record, context: Context) -> list[str]:
    if not (names := [name for line in text.splitlines() for name in split_list(line)]):
        raise FieldMissing(field=_FIELD)
    if len(names) > domain.MAX_CONTACTS:
        raise domain.TooManyContacts(field=_FIELD, limit=domain.MAX_CONTACTS)
    replicas = context.store.replicas
    directory = Directory(replicas.kept["people"].rows, [replicas.path_of(member)], context.today)
    return [directory.require(name, _FIELD)["_id"] for name in names]
