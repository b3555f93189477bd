"""Events about objections, corrections, wallets and transfers, published by the hours service.

Classes named ``...Fact`` are bases that hold shared fields. A purse is a wallet of time credits,
and ``journal_id`` identifies a transaction in the hours ledger. Orders 67 and 685 are China's
national rules on volunteer service records and on volunteer service.
"""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, Instant, integer, merge_origin, text

MAX_PRINTED_PEOPLE = 100
"""The most people for whom a coordinator prints certificates at a time."""


class CreditFact(Contract):
    """The fields common to events about a credit that ``volunteer_id`` owns or objected to."""

    volunteer_id = text()
    merged_from = merge_origin()
    journal_id = text()
    activity_id = text()
    activity_title = text()
    reason = text()


class CreditHeld(CreditFact):
    """Someone objected to a credit during public notice, so it is on hold until a decision."""

    type = "hours.credit_held"
    minutes = integer()


class ObjectionFact(CreditFact):
    verdict = fields.String(required=True, validate=validate.OneOf(("upheld", "dismissed")))


class HeldCreditDecided(ObjectionFact):
    """An objection was upheld or dismissed. Addressed to the volunteer who owns the credit."""

    type = "hours.held_credit_decided"


class ObjectionDecided(ObjectionFact):
    """An objection was upheld or dismissed. Addressed to the person who objected."""

    type = "hours.objection_decided"


class HoursViewed(Contract):
    """A member of staff read the hours, wallet or service records of these people.

    With the ``action`` "certificate", they printed certificates for them.
    """

    type = "hours.hours_viewed"
    reader_id = text()
    volunteer_ids = fields.List(fields.String(), required=True)
    action = fields.String(validate=validate.OneOf(("certificate",)))
    api_key = fields.String(metadata={"description": "The name of the reader's API key, if used."})


class CalendarChanged(Contract):
    """The working-day calendar's overrides changed. Each ISO date maps to whether it is worked."""

    type = "hours.calendar_changed"
    calendar_id = text()
    overrides = fields.Dict(keys=fields.String(), values=fields.Boolean(), required=True)
    revision = integer()


class IdentityRuleChanged(Contract):
    """The hour rule ``identity_required`` changed. The highest ``revision`` is in force."""

    type = "hours.identity_rule_changed"
    rule_id = text()
    default = fields.Boolean(required=True)
    organisations = fields.Dict(
        keys=fields.String(),
        values=fields.Boolean(),
        required=True,
        metadata={"description": "The values set by organisations, which those below inherit."},
    )
    revision = integer()


class PurseFact(Contract):
    """The fields common to events about a wallet. Freezing does not affect recorded hours."""

    volunteer_id = text()
    reason = text()


class PurseFrozen(PurseFact):
    """The office froze a volunteer's wallet, so its time credits cannot be spent."""

    type = "hours.purse_frozen"


class PurseUnfrozen(PurseFact):
    """The office unfroze a volunteer's wallet, so its time credits can be spent again."""

    type = "hours.purse_unfrozen"


class CorrectionFact(Contract):
    """The fields common to events about a correction request (order 67, articles 12 and 13).

    The times are those requested. ``volunteer_id`` is the person to notify.
    """

    correction_id = text()
    volunteer_id = text()
    merged_from = merge_origin()
    activity_id = text()
    activity_title = text()
    shift_id = text()
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)


class CorrectionFiled(CorrectionFact):
    """A volunteer requested a correction of their hours. Addressed to that volunteer."""

    type = "hours.correction_filed"


class CorrectionRequested(CorrectionFact):
    """A new correction request needs checking. Addressed to the activity's person in charge."""

    type = "hours.correction_requested"


class CorrectionChecked(CorrectionFact):
    """The organiser checked a correction request. Addressed to the volunteer who made it."""

    type = "hours.correction_checked"
    finding = text()


class CorrectionDecided(CorrectionFact):
    """A correction request was approved or rejected. Addressed to the volunteer who made it."""

    type = "hours.correction_decided"
    verdict = fields.String(required=True, validate=validate.OneOf(("accepted", "declined")))
    reason = text()


class CorrectionAccepted(CorrectionFact):
    """A correction of an existing attendance was approved; the activities service applies it."""

    type = "hours.correction_accepted"
    attendance_id = text()
    has_overtime = fields.Boolean(
        metadata={"description": "A coordinator approved that the times count outside the shift."}
    )
    decided_by = text()
    decided_alone = fields.Boolean(
        metadata={"description": "True for a logged sole decision in an office of one."}
    )
    reason = text()


class MinutesReceived(Contract):
    """A volunteer received time credits from another volunteer.

    The sender is identified by volunteer number only (order 685, article 20).
    """

    type = "hours.minutes_received"
    volunteer_id = text(metadata={"description": "The recipient."})
    number = text(metadata={"description": "The sender's volunteer number."})
    minutes = integer()
    reason = fields.String(required=True, allow_none=True)


class BackEntryDeclined(Contract):
    """A back-entry was rejected. Addressed to the organiser who submitted it.

    ``number`` identifies the volunteer whose hours were claimed.
    """

    type = "hours.back_entry_declined"
    volunteer_id = text(metadata={"description": "The submitter."})
    back_entry_id = text()
    activity_id = text()
    activity_title = text()
    number = text()
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    reason = text()
    line_count = fields.Integer(
        strict=True,
        metadata={"description": "The number of rejected lines, if this is a batch's first."},
    )
    has_only_moves = fields.Boolean(
        metadata={
            "description": "Set if a correction of only a shift's times was rejected. "
            "`back_entry_id` is then the batch's id, and the times are those proposed."
        }
    )


class TransferDecided(Contract):
    """A request to transfer a volunteer's service record to another organisation was decided."""

    type = "hours.transfer_decided"
    volunteer_id = text()
    merged_from = merge_origin()
    organisation = text(metadata={"description": "The name of the receiving organisation."})
    verdict = fields.String(required=True, validate=validate.OneOf(("accepted", "declined")))
    reason = text()


class RecordsRequested(Contract):
    """A higher organisation reminded this coordinator to finish recording a period's service.

    An organisation is reminded at most once a day.
    """

    type = "hours.records_requested"
    volunteer_id = text(metadata={"description": "A coordinator of the reminded organisation."})
    organisation = text(metadata={"description": "The name of the organisation that reminded her."})
    first_day = text(metadata={"description": "The period's first day, YYYY-MM-DD."})
    last_day = text(metadata={"description": "The period's last day, YYYY-MM-DD."})


class RecordDue(Contract):
    """An activity has ended but is not closed, and its record is due (order 67, article 11).

    Published by a scheduled job. ``late`` is true once the deadline has passed.
    """

    type = "hours.record_due"
    volunteer_id = text(metadata={"description": "The person in charge."})
    activity_id = text()
    activity_title = text()
    due = text(metadata={"description": "The deadline: a local working day, YYYY-MM-DD."})
    late = fields.Boolean(required=True)
