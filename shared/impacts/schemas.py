"""The API's side of a confirmation: the ``fingerprint`` of a request, and a preview's response."""

from marshmallow import Schema, fields

from shared.impacts.domain import Consent, Impact
from shared.json_types import JsonDict
from shared.web.schemas import Id, Input, Prose


class ConsentInput(Input):
    """With a preview's ``fingerprint``, the action is refused if its impact has changed since."""

    fingerprint = Id(load_default=None)


class ReasonAndConsent(ConsentInput):
    """The reason for an action, and optionally the ``fingerprint`` of its preview."""

    reason = Prose(required=True, max=500)


class AffectedPerson(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    shifts = fields.Integer(required=True)


def _count(description: str) -> fields.Integer:
    return fields.Integer(required=True, metadata={"description": description})


class ImpactResponse(Schema):
    """The effects that an action would have now. ``people`` lists the 200 most affected."""

    fingerprint = fields.String(required=True)
    days = fields.List(fields.Date(), required=True)
    people = fields.List(fields.Nested(AffectedPerson()), required=True)
    people_count = fields.Integer(required=True)
    cancelled = _count("Sign-ups that would be cancelled, with applications and the waitlist.")
    changed = _count("Sign-ups that would get another time, place or title.")
    restored = _count("Cancelled sign-ups that would come back.")
    flagged = _count("Sign-ups that would be kept, but marked as ineligible.")
    drafts_lost = _count("Unconfirmed changes of a duty's month that would be lost.")
    planned_minutes = _count("The length of the cancelled places that nobody has checked in to.")
    reversed_minutes = _count("Credited time that would be reversed.")
    notified = _count("The people who would get a message.")


def take_consent(body: JsonDict) -> Consent:
    """Remove the ``fingerprint`` from a loaded request, and return it as a consent."""
    return Consent(body.pop("fingerprint", None))


def serialise_impact(impact: Impact) -> JsonDict:
    """Serialise an impact as ImpactResponse. The caller logs that its names were read."""
    people = [
        {"volunteer_id": person.volunteer_id, "name": person.name, "shifts": person.seats}
        for person in impact.named
    ]
    return {
        "fingerprint": impact.fingerprint,
        "days": impact.days,
        "people": people,
        "people_count": len(impact.people),
        "cancelled": impact.count("cancelled"),
        "changed": impact.count("changed"),
        "restored": impact.count("restored"),
        "flagged": impact.count("flagged"),
        "drafts_lost": impact.count("draft_lost"),
        "planned_minutes": impact.minutes("cancelled"),
        "reversed_minutes": impact.minutes("voided"),
        "notified": impact.notified,
    }
