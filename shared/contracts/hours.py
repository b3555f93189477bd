"""Events about credits, star ratings and certificates, published by the hours service.

Classes named ``...Fact`` are bases that hold shared fields. A journal is one transaction in the
hours ledger: a credit of hours for an attendance, or its reversal.
"""

from marshmallow import Schema, fields

from shared.contracts.envelope import Contract, Instant, integer, merge_origin, text
from shared.contracts.volunteers_privacy import DataReply


class Explanation(Schema):
    """An explanation of how the credited minutes were calculated, in both languages."""

    zh = text()
    en = text()


class HoursFact(Contract):
    journal_id = text(
        metadata={"description": "Ends in a sequence number: even for credits, odd for reversals."}
    )
    attendance_id = text()
    volunteer_id = text()
    activity_id = text()
    activity_title = text()
    shift_id = text()
    organisation_id = text()
    organisation_path = text()
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    minutes = integer(metadata={"description": "Minutes now credited for this attendance."})
    explanation = fields.Nested(Explanation(), required=True)
    merged_from = merge_origin()
    attendance_revision = fields.Integer(
        strict=True, metadata={"description": "The attendance revision that was credited."}
    )
    kind = fields.String(metadata={"description": "The activity's category."})
    day = fields.String(metadata={"description": "The local date it counts on, YYYY-MM-DD."})
    void = fields.Boolean(metadata={"description": "The attendance was voided."})
    is_back_entry = fields.Boolean(
        metadata={"description": "Staff entered the attendance afterwards. Otherwise absent."}
    )
    has_overtime = fields.Boolean(
        metadata={"description": "A coordinator approved that the times count outside the shift."}
    )


class ReplacedBackEntry(Schema):
    """A back-entry that another has replaced. ``journal_id`` is that of its reversal."""

    attendance_id = text()
    journal_id = text()
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    has_overtime = fields.Boolean()


class ReplacedCredit(Schema):
    """The credit that a correction reversed in favour of a new back-entry."""

    minutes_before = integer()
    reason = text()
    back_entry = fields.Nested(ReplacedBackEntry())


class HoursCredited(HoursFact):
    """An attendance, back-entry or visit was credited to the volunteer for the first time."""

    type = "hours.hours_credited"
    replaces = fields.Nested(
        ReplacedCredit(),
        metadata={"description": "Present in a correction. The reversal has its own event."},
    )


class HoursCorrected(HoursFact):
    """A credit was reversed or recalculated. ``minutes`` is the new amount, which may be 0."""

    type = "hours.hours_corrected"
    minutes_before = integer()
    merged_ids = fields.List(
        fields.String(),
        metadata={
            "description": "Present if a merge or its undo caused this: the volunteers whose "
            "certificates stay valid."
        },
    )
    reason = text()
    day_limit = fields.Integer(
        strict=True,
        metadata={
            "description": "Present if a decision on extra hours caused this: the minutes now "
            "approved for the day of the check-in, or 0 for none."
        },
    )
    summarised = fields.Boolean(
        metadata={"description": "The event of the credit that replaces it notifies instead."}
    )
    successor_id = fields.String(
        metadata={"description": "The back-entry whose credit names this one in `replaces`."}
    )


class StarReached(Contract):
    """A volunteer earned a star rating (thresholds of 2012: 100 hours, 300 hours and so on)."""

    type = "hours.star_reached"
    volunteer_id = text()
    star = integer()
    minutes = integer(metadata={"description": "Total minutes volunteered at that time."})


class CertificateFact(Contract):
    """The fields common to events about an issued certificate. Dates are local, YYYY-MM-DD."""

    certificate_number = text()
    volunteer_id = text()
    merged_from = merge_origin()
    issuer_id = text()
    issuer = text(metadata={"description": "The name of the issuing organisation."})
    first_day = text()
    last_day = text()
    issued_on = text()
    reason = text()


class CertificateSuperseded(CertificateFact):
    """A certificate became invalid because a credit on it was reversed; it can be reissued."""

    type = "hours.certificate_superseded"


class CertificateRevoked(CertificateFact):
    """A coordinator of the issuing organisation revoked a certificate."""

    type = "hours.certificate_revoked"


class HoursDataProcessed(DataReply):
    """The hours service completed its part of a data download or erasure."""

    type = "hours.hours_data_processed"


class ClockConfirmed(Contract):
    """An administrator confirmed that the server's clock was right when it read ``time``."""

    type = "hours.clock_confirmed"
    confirmation_id = text()
    time = Instant(required=True)


class CountingValues(Schema):
    """The rules that decide an attendance's minutes. `minimum_share` is a percentage."""

    grace_before = fields.Integer(strict=True)
    grace_after = fields.Integer(strict=True)
    step = fields.Integer(strict=True)
    rounding = fields.String()
    minimum_share = fields.Integer(strict=True)
    break_after = fields.Integer(strict=True)
    break_minutes = fields.Integer(strict=True)
    travel_minutes = fields.Integer(strict=True)
    day_limit = fields.Integer(strict=True)
    back_entry_allowed = fields.Boolean()
    recording_days = fields.Integer(strict=True)
    stars = fields.List(
        fields.Integer(strict=True), metadata={"description": "The minutes that each star needs."}
    )
    stars_on_application = fields.Boolean()


class CountingPeriod(Schema):
    """An organisation's own values from `first` until its next period. It inherits the others."""

    organisation_id = text()
    first = text(metadata={"description": "YYYY-MM-DD"})
    values = fields.Nested(CountingValues(), required=True)


class CountingRulesChanged(Contract):
    """The rules for counting minutes changed. The highest ``revision`` is current."""

    type = "hours.counting_rules_changed"
    rules_id = text()
    defaults = fields.Nested(CountingValues(), required=True)
    periods = fields.List(fields.Nested(CountingPeriod()), required=True)
    revision = integer()
