"""Check that a member's seat, dates and contact villages fit her term."""

from services.registers.records.committee import domain
from shared.cases import CaseChange, Record
from shared.cases.refusals import FieldMissing


def check_not_future(change: CaseChange, day: str | None, field: str) -> None:
    if day and day > change.today.isoformat():
        raise domain.InTheFuture(field=field)


def check_member(change: CaseChange, term: Record) -> None:
    member = change.record
    if term["status"] == "void":
        raise domain.TermVoid
    if not (member["post"] or member["is_delegate"]):
        raise domain.PostMissing(field="post")
    check_not_future(change, member["birth_date"], "birth_date")
    if member["entry"] or member["joined_on"]:
        for name in ("entry", "joined_on"):
            if not member[name]:
                raise FieldMissing(field=name)
    domain.check_joining(member, term, change.today.isoformat())
    if change.transition == "leave":
        check_not_future(change, member["left"]["day"], "day")
        if not domain.holds_office(change.before, member["left"]["day"]):
            raise domain.OutsideOffice(field="day")
    else:
        _check_villages(change)


def _check_villages(change: CaseChange) -> None:
    """Require each newly added contact village to be an active one below the committee."""
    member = change.record
    replicas = change.context.store.replicas
    member["village_ids"] = [*dict.fromkeys(member["village_ids"])]
    added = {*member["village_ids"]} - {*change.before.get("village_ids", ())}
    villages = replicas.organisations(sorted(added))
    for key in added:
        village = villages.get(key, {"status": "", "path": ""})
        is_below = member["organisation_id"] in village["path"].split("/")
        if not is_below or village["status"] != "active" or village["level"] != "village":
            raise domain.VillageNotBelow(field="village_ids")
