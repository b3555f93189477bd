"""Events published by the registers service.

That service manages work plan items ("tasks"), projects and venues ("places"). "Case" is the
general term for all three.
"""

from marshmallow import Schema, fields, validate

from shared.contracts.activities import PlaceOnEarth
from shared.contracts.envelope import Contract, integer, text
from shared.contracts.volunteers_privacy import DataReply

CASE_KINDS = ("task", "project", "place")


class CaseChanged(Contract):
    """A plan item, project or venue was created, edited or changed status.

    The event carries its public state. The highest ``revision`` is current.
    """

    type = "registers.case_changed"
    case_id = text()
    kind = fields.String(required=True, validate=validate.OneOf(CASE_KINDS))
    title = text()
    year = fields.Integer(
        strict=True,
        allow_none=True,
        metadata={"description": "A plan item's year. If absent, the title begins with it."},
    )
    imported_text = fields.String(
        metadata={"description": "The start of a plan item's text, as it was imported."}
    )
    organisation_id = text()
    organisation_path = text()
    status = fields.String(
        required=True,
        validate=validate.OneOf(("open", "done", "void")),
        metadata={"description": "Only open cases can be selected for an activity."},
    )
    address = fields.String(allow_none=True, metadata={"description": "A venue's address."})
    place = fields.Nested(PlaceOnEarth(), allow_none=True)
    revision = integer()


class Reminder(Contract):
    """A one-off reminder that combines all the items due for one person."""

    volunteer_id = text()
    titles = fields.List(fields.String(), required=True)


class TasksDue(Reminder):
    """Plan items are due soon and have nothing scheduled.

    Published by a scheduled job. ``last_day`` is the deadline, YYYY-MM-DD.
    """

    type = "registers.tasks_due"
    last_day = text()


class ProjectsDue(Reminder):
    """Projects are approaching their mid-term review or closing date.

    Published by a scheduled job. ``last_day`` is the deadline, YYYY-MM-DD.
    """

    type = "registers.projects_due"
    last_day = text()


class CallsDue(Reminder):
    """Calls for projects are approaching a deadline for applying, reviewing or signing.

    Published by a scheduled job. ``last_day`` is the deadline, YYYY-MM-DD.
    """

    type = "registers.calls_due"
    last_day = text()


class PlacesUnused(Reminder):
    """Venues that this person manages have had no activity for at least ``days`` days.

    Published by a scheduled job.
    """

    type = "registers.places_unused"
    days = integer(metadata={"description": "Minimum number of days without an activity."})


class CaseAlert(Contract):
    """A call for one person to open a confidential case. It says nothing of the content."""

    volunteer_id = text()
    number = text()
    case_url = text(metadata={"description": "The path of the case's page."})


class UrgentAlert(CaseAlert):
    """An alert that goes by every personal channel. It lasts until ``alert_ended``."""

    sequence = fields.Integer(
        strict=True,
        metadata={"description": "Orders the alert events of one case. The highest is current."},
    )
    started = fields.Integer(
        strict=True, metadata={"description": "Identifies the alert. Its repeats keep this value."}
    )


class DangerReported(UrgentAlert):
    """A help request or incident in which someone is in danger awaits this desk member."""

    type = "registers.danger_reported"


class IncidentReported(CaseAlert):
    """An incident without danger was reported to this desk member."""

    type = "registers.incident_reported"


class AlertUnanswered(UrgentAlert):
    """The danger that this person reported was not acknowledged in time, or an SMS failed."""

    type = "registers.alert_unanswered"


class AlertEnded(Contract):
    # AsyncAPI publishes this docstring, so its wording stays.
    """This person's alert about a case is over, so nothing more of it may be sent."""  # noqa: D404

    type = "registers.alert_ended"
    volunteer_id = text()
    number = text()
    sequence = integer(metadata={"description": "As in `danger_reported`."})


class WorkArrived(CaseAlert):
    """A case, or something new in it, awaits this member's desk."""

    type = "registers.work_arrived"


class AdviserInvited(CaseAlert):
    """A desk invited this person to advise on a case."""

    type = "registers.adviser_invited"


class CaseOpened(CaseAlert):
    """The desk above opened one of this member's cases by giving a reason."""

    type = "registers.case_opened"


class HandOverOffered(CaseAlert):
    """Another desk asked this member's desk to take over a case."""

    type = "registers.hand_over_offered"


class HandOverDeclined(CaseAlert):
    """Another desk declined to take over one of this member's cases."""

    type = "registers.hand_over_declined"


class DeskChanged(Contract):
    """An appointment to a desk was proposed, decided or ended. Published once per recipient."""

    type = "registers.desk_changed"
    volunteer_id = text()
    change = fields.String(
        required=True, validate=validate.OneOf(("propose", "confirm", "reject", "make_head", "end"))
    )
    organisation = text(metadata={"description": "The name of the desk's organisation."})
    number = text(metadata={"description": "The appointee's volunteer number."})
    case_url = text(metadata={"description": "The path of the appointment's page."})


class DeskAccountChanged(Contract):
    """A desk member's or adviser's sign-in was reset or changed, or their profile was merged."""

    type = "registers.desk_account_changed"
    volunteer_id = text()
    number = text(metadata={"description": "The volunteer number of the changed account."})


class DeskVacated(Contract):
    """A desk needs a member, whom this coordinator can appoint. It says nothing of any content.

    Published by a scheduled job. The cases that exclude the recipient do not count.
    """

    type = "registers.desk_vacated"
    volunteer_id = text()
    organisation = text(metadata={"description": "The name of the desk's organisation."})
    state = fields.String(
        required=True,
        validate=validate.OneOf(("empty", "waiting", "waiting_until", "due")),
        metadata={
            "description": "`empty`: the desk has no member. Otherwise cases wait that nobody can "
            "read: without a deadline, before the day of the first, or on or after it."
        },
    )
    last_day = fields.String(metadata={"description": "The first deadline, YYYY-MM-DD."})


class DeskWorkCounts(Schema):
    new = integer()
    due_soon = integer()
    overdue = integer()
    offered = integer()
    overdue_elsewhere = integer()


class DeskWorkDue(Contract):
    """A desk member's daily digest. Published by a scheduled job, unless all counts are zero."""

    type = "registers.desk_work_due"
    volunteer_id = text()
    counts = fields.Nested(DeskWorkCounts(), required=True)


class RegistersDataProcessed(DataReply):
    """The registers service completed its part of a data download or erasure."""

    type = "registers.registers_data_processed"
