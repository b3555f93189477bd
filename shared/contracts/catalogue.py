"""The subscription table: which handler consumes which events.

A handler is named ``service.operation``. The same name identifies its queue, its ``.dead`` queue,
its log field and its metric label.
"""

from collections.abc import Mapping

from shared.contracts import (
    activities,
    activities_api_keys,
    activities_batches,
    activities_busy_days,
    activities_courses,
    activities_invitations,
    activities_lists,
    activities_names,
    activities_powers,
    activities_sign_ups,
    activities_usage,
    hours,
    hours_api_keys,
    hours_batches,
    hours_imports,
    hours_mergers,
    hours_people,
    hours_rewards,
    hours_usage,
    notifications,
    privacy,
    registers,
    registers_awards,
    registers_care,
    registers_pauses,
    registers_powers,
    registers_returns,
    registers_usage,
    registers_visits,
    uses,
    volunteers,
    volunteers_api_keys,
    volunteers_imports,
)
from shared.contracts.envelope import Contract, ContractsByType

_SIGN_UP_STATE_EVENTS: tuple[type[Contract], ...] = (
    activities_sign_ups.SignUpChanged,
    activities_sign_ups.SignUpReceived,
    activities_sign_ups.SignUpAccepted,
    activities_sign_ups.SignUpWaitlisted,
    activities_sign_ups.SignUpMovedUp,
    activities_sign_ups.SignUpDeclined,
    activities_sign_ups.SignUpWithdrawn,
)
_SIGN_UP_EVENTS: tuple[type[Contract], ...] = (
    activities_sign_ups.SignUpReceived,
    activities_sign_ups.SignUpAccepted,
    activities_sign_ups.SignUpWaitlisted,
    activities_sign_ups.SignUpMovedUp,
    activities_sign_ups.SignUpEligibilityChanged,
    activities_sign_ups.SignUpDeclined,
    activities_sign_ups.SignUpWithdrawn,
    activities_sign_ups.SignUpRescheduled,
    activities_sign_ups.SignUpCancelled,
    activities_sign_ups.SignUpReminded,
    activities_sign_ups.NoShowMarked,
    activities_sign_ups.NoShowWithdrawn,
    activities_sign_ups.AgreementRevised,
    activities_sign_ups.DutyRosterChanged,
    activities_sign_ups.PlaceOffered,
    activities_sign_ups.StandInChanged,
    activities_sign_ups.CoverChanged,
    activities.MessageSent,
)
_COURSE_EVENTS: tuple[type[Contract], ...] = (
    activities_courses.CoursePassed,
    activities_courses.QualificationDue,
)
_TRAINING_EVENTS: tuple[type[Contract], ...] = (
    hours_rewards.TrainingRevoked,
    hours_rewards.TrainingReinstated,
)
_VOLUNTEER_EVENTS: tuple[type[Contract], ...] = (
    volunteers.VolunteerRegistered,
    volunteers.VolunteerChanged,
)
_ACCOUNT_EVENTS: tuple[type[Contract], ...] = (
    volunteers.SignInCodeIssued,
    volunteers.RenewalReused,
    volunteers.SignInChanged,
    volunteers.NumberChanged,
    volunteers.NameRestored,
    volunteers.ProfilesMerged,
    volunteers.ProfilesSeparated,
)
_ACTIVITY_EVENTS: tuple[type[Contract], ...] = (
    activities.ActivityPublished,
    activities.ActivityChanged,
    activities.ActivityCancelled,
    activities.ActivityClosed,
)
_HOURS_EVENTS: tuple[type[Contract], ...] = (
    hours.HoursCredited,
    hours.HoursCorrected,
    hours_imports.EarlierHoursCredited,
    hours_imports.EarlierHoursReversed,
    hours.StarReached,
    hours.CertificateSuperseded,
    hours.CertificateRevoked,
)
_RECORD_EVENTS: tuple[type[Contract], ...] = (
    hours_people.CreditHeld,
    hours_people.HeldCreditDecided,
    hours_people.ObjectionDecided,
    hours_people.PurseFrozen,
    hours_people.PurseUnfrozen,
    hours_people.TransferDecided,
    hours_people.RecordDue,
    hours_people.RecordsRequested,
    hours_people.CorrectionFiled,
    hours_people.CorrectionRequested,
    hours_people.CorrectionChecked,
    hours_people.CorrectionDecided,
    hours_people.MinutesReceived,
    hours_people.BackEntryDeclined,
    registers_visits.VisitHoursRejected,
    registers_visits.PairingConfirmed,
)
_REWARD_EVENTS: tuple[type[Contract], ...] = (
    hours_rewards.OfferReserved,
    hours_rewards.OfferFetched,
    hours_rewards.OfferReturned,
    hours_rewards.HonourAwarded,
    hours_rewards.HonourRevoked,
    hours_rewards.StarDeclined,
    registers_awards.VolunteerNominated,
)
_OFFICE_EVENTS: tuple[type[Contract], ...] = (
    registers_care.FamilyDuplicated,
    registers_care.GrantRepeated,
    registers_care.GrantStopped,
    registers.DangerReported,
    registers.IncidentReported,
    registers.AlertUnanswered,
    registers.TasksDue,
    registers.ProjectsDue,
    registers.CallsDue,
    registers.PlacesUnused,
    registers_returns.OfficeNoticeSent,
    registers_returns.OfficeNoticeRepeated,
    registers_returns.OfficeNoticeExtended,
    registers_returns.OfficeNoticeWithdrawn,
    registers_returns.ReturnRejected,
    registers_returns.ReturnChanged,
    registers.AdviserInvited,
    registers.CaseOpened,
    registers.WorkArrived,
    registers.HandOverOffered,
    registers.HandOverDeclined,
    registers_pauses.PausedVolunteerReturned,
    registers_pauses.PauseMovedUp,
    registers.DeskChanged,
    registers.DeskAccountChanged,
    registers.DeskWorkDue,
    registers.DeskVacated,
)

KEY_USES: dict[str, type[Contract]] = {
    "volunteers": volunteers_api_keys.VolunteersKeyUsed,
    "activities": activities_api_keys.ActivitiesKeyUsed,
    "hours": hours_api_keys.HoursKeyUsed,
}
"""The services that have routes for API keys, and the event with which each reports a use."""

SUBSCRIPTIONS: dict[str, tuple[type[Contract], ...]] = {
    "volunteers.register_entered": (
        activities.ChildAdded,
        activities.NameEntered,
        activities.PersonEntered,
    ),
    "volunteers.update_listed": (activities_lists.DetailsListed,),
    "volunteers.open_pair_check": (activities.PairCheckOpened,),
    "volunteers.confirm_clock": (hours.ClockConfirmed,),
    "volunteers.confirm_live": (notifications.LiveConfirmed,),
    "volunteers.log_hours_read": (hours_people.HoursViewed,),
    "volunteers.log_look_up": (activities.PeopleSearched,),
    "volunteers.log_key_use": tuple(KEY_USES.values()),
    "volunteers.collect_data_replies": tuple(privacy.REPLIES.values()),
    "volunteers.check_uses": tuple(uses.REPLIES.values()),
    "volunteers.merge_organisation": (hours_mergers.SuccessorChanged,),
    "volunteers.keep_usage": (
        activities_usage.ActivitiesUsageChanged,
        hours_usage.HoursUsageChanged,
        registers_usage.RegistersUsageChanged,
    ),
    "volunteers.keep_powers": (
        activities_powers.ActivitiesPowersChanged,
        registers_powers.RegistersPowersChanged,
    ),
    "volunteers.keep_busy_days": (activities_busy_days.BusyDaysChanged,),
    "volunteers.keep_stars": (
        hours.CountingRulesChanged,
        hours.StarReached,
        hours_imports.EarlierHoursCredited,
    ),
    "volunteers.keep_preferences": (notifications.PreferencesChanged,),
    "volunteers.keep_sending": (notifications.SendingChanged,),
    "volunteers.accept_name_choice": (activities_names.NameChoiceRequested,),
    "volunteers.keep_left_off_names": (activities_names.LeftOffNamesChanged,),
    "volunteers.replicate_service": (
        volunteers.ProfilesMerged,
        volunteers.ProfilesSeparated,
        hours_imports.EarlierHoursCredited,
        hours_imports.EarlierHoursReversed,
        hours.HoursCredited,
        hours.HoursCorrected,
        activities_courses.CoursePassed,
        *_TRAINING_EVENTS,
    ),
    "activities.keep_volunteer": _VOLUNTEER_EVENTS,
    "activities.follow_merge": _VOLUNTEER_EVENTS,
    "activities.handle_data_request": privacy.REQUESTS,
    "activities.check_uses": (
        uses.QUESTIONS["volunteers"],
        uses.QUESTIONS["registers"],
        uses.REPLIES["hours"],
    ),
    "activities.confirm_clock": (hours.ClockConfirmed,),
    "activities.end_access": (volunteers.AccessEnded,),
    "activities.end_links": (volunteers.GenerationStarted, volunteers.GenerationsPublished),
    "activities.take_over_work": (volunteers.WorkHandedOver,),
    "activities.keep_api_key": (volunteers_api_keys.ApiKeyChanged,),
    "activities.keep_organisation": (volunteers.OrganisationChanged,),
    "activities.keep_calendar": (hours_people.CalendarChanged,),
    "activities.keep_usage": (hours_usage.HoursUsageChanged, registers_usage.RegistersUsageChanged),
    "activities.keep_site": (volunteers.SiteChanged, volunteers.BranchSiteChanged),
    "activities.keep_team": (volunteers.TeamChanged,),
    "activities.reschedule_sign_ups": (activities.ActivityChanged,),
    "activities.cancel_sign_ups": (activities.ActivityCancelled,),
    "activities.request_acceptances": (
        *_SIGN_UP_STATE_EVENTS,
        activities_sign_ups.SignUpRescheduled,
        activities_sign_ups.SignUpCancelled,
    ),
    "activities.count_turnout": (
        *_ACTIVITY_EVENTS,
        activities.ActivityRevised,
        *_SIGN_UP_STATE_EVENTS,
        activities_sign_ups.SignUpCancelled,
        activities_sign_ups.NoShowMarked,
    ),
    "activities.accept_correction": (hours_people.CorrectionAccepted,),
    "activities.keep_case": (registers.CaseChanged,),
    "activities.settle_course": (activities.AttendanceRecorded, activities.ActivityClosed),
    "activities.keep_revocation": _TRAINING_EVENTS,
    "activities.keep_counting_rules": (hours.CountingRulesChanged,),
    "activities.keep_identity_rule": (hours_people.IdentityRuleChanged,),
    "activities.keep_credit": (hours.HoursCredited, hours.HoursCorrected),
    "activities.follow_batch": (hours_batches.BackEntryBatchChanged,),
    "hours.keep_volunteer": _VOLUNTEER_EVENTS,
    "hours.handle_data_request": privacy.REQUESTS,
    "hours.check_uses": (uses.QUESTIONS["volunteers"], uses.QUESTIONS["activities"]),
    "hours.confirm_clock": (hours.ClockConfirmed,),
    "hours.end_access": (volunteers.AccessEnded,),
    "hours.take_over_work": (volunteers.WorkHandedOver,),
    "hours.keep_api_key": (volunteers_api_keys.ApiKeyChanged,),
    "hours.keep_organisation": (volunteers.OrganisationChanged,),
    "hours.keep_usage": (
        activities_usage.ActivitiesUsageChanged,
        registers_usage.RegistersUsageChanged,
    ),
    "hours.keep_site": (volunteers.SiteChanged, volunteers.BranchSiteChanged),
    "hours.keep_team": (volunteers.TeamChanged,),
    "hours.keep_activity": _ACTIVITY_EVENTS,
    "hours.credit_attendance": (activities.AttendanceRecorded, registers_visits.VisitHoursDecided),
    "hours.receive_batch": (activities_batches.BackEntriesSubmitted,),
    "hours.serve_awards": (
        registers_awards.ServiceSummaryRequested,
        registers_awards.HonourDecided,
    ),
    "hours.keep_left_off_names": (activities_names.LeftOffNamesChanged,),
    "hours.keep_training": (activities_courses.CoursePassed,),
    "hours.post_earlier_hours": (volunteers_imports.EarlierHoursDecided,),
    "hours.supersede_certificates": (hours.HoursCorrected, hours_imports.EarlierHoursReversed),
    "notifications.keep_volunteer": _VOLUNTEER_EVENTS,
    "notifications.keep_organisation": (volunteers.OrganisationChanged,),
    "notifications.queue_webhooks": (
        *_ACTIVITY_EVENTS,
        activities.ActivityRevised,
        *_SIGN_UP_STATE_EVENTS,
        activities_sign_ups.SignUpCancelled,
        activities_sign_ups.NoShowMarked,
        activities.AttendanceRecorded,
        activities.AttendanceReassigned,
        hours.HoursCredited,
        hours.HoursCorrected,
    ),
    "notifications.keep_phone": _VOLUNTEER_EVENTS,
    "notifications.keep_name": _VOLUNTEER_EVENTS,
    "notifications.keep_left_off_names": (activities_names.LeftOffNamesChanged,),
    "notifications.keep_wechat_link": (volunteers.WechatLinkChanged,),
    "notifications.keep_usage": (
        activities_usage.ActivitiesUsageChanged,
        hours_usage.HoursUsageChanged,
        registers_usage.RegistersUsageChanged,
    ),
    "notifications.keep_site": (volunteers.SiteChanged, volunteers.BranchSiteChanged),
    # A queue of their own, so that no backlog of notices delays them.
    "notifications.queue_alerts": (
        registers.DangerReported,
        registers.AlertUnanswered,
        registers.AlertEnded,
    ),
    "notifications.send_code": (volunteers.PasswordCodeRequested,),
    "notifications.handle_data_request": privacy.REQUESTS,
    "notifications.check_uses": (uses.QUESTIONS["volunteers"],),
    "notifications.confirm_clock": (hours.ClockConfirmed,),
    "notifications.end_access": (volunteers.AccessEnded,),
    "notifications.tell_group": (
        activities.ActivityPublished,
        activities.ActivityChanged,
        activities.ActivityCancelled,
    ),
    "notifications.tell_volunteer": (
        *_ACCOUNT_EVENTS,
        *_SIGN_UP_EVENTS,
        *_COURSE_EVENTS,
        *_TRAINING_EVENTS,
        *_HOURS_EVENTS,
        *_RECORD_EVENTS,
        *_REWARD_EVENTS,
        *_OFFICE_EVENTS,
        volunteers.OfficeMessageSent,
        volunteers.TeamMemberAdded,
        volunteers.RoleRemoved,
        volunteers.WorkHandoverChanged,
        volunteers.OrganisationReorganised,
        volunteers.GuardianLinked,
        activities_invitations.InvitationSent,
    ),
    "registers.handle_data_request": privacy.REQUESTS,
    "registers.check_uses": (uses.QUESTIONS["volunteers"], uses.REPLIES["activities"]),
    "registers.confirm_clock": (hours.ClockConfirmed,),
    "registers.end_access": (volunteers.AccessEnded,),
    "registers.watch_desk_accounts": (volunteers.SignInCodeIssued, volunteers.SignInChanged),
    "registers.take_over_work": (volunteers.WorkHandedOver,),
    "registers.record_alert_delivery": (notifications.AlertDeliveryChanged,),
    "registers.keep_volunteer": _VOLUNTEER_EVENTS,
    "registers.keep_organisation": (volunteers.OrganisationChanged,),
    "registers.keep_calendar": (hours_people.CalendarChanged,),
    "registers.keep_left_off_names": (activities_names.LeftOffNamesChanged,),
    "registers.keep_usage": (
        activities_usage.ActivitiesUsageChanged,
        hours_usage.HoursUsageChanged,
    ),
    "registers.keep_site": (volunteers.SiteChanged, volunteers.BranchSiteChanged),
    "registers.keep_team": (volunteers.TeamChanged,),
    "registers.count_activity": _ACTIVITY_EVENTS,
    "registers.count_attendance": (activities.AttendanceRecorded,),
    "registers.count_hours": (
        hours_imports.EarlierHoursCredited,
        hours_imports.EarlierHoursReversed,
        hours.HoursCredited,
        hours.HoursCorrected,
    ),
    "registers.update_nominations": (hours_rewards.ServiceSummarised, hours_rewards.HonourRevoked),
    "registers.count_honour": (
        hours_rewards.HonourAwarded,
        hours_rewards.HonourYearCorrected,
        hours_rewards.HonourRevoked,
    ),
    "registers.count_star": (hours.StarReached,),
    "registers.count_volunteer": _VOLUNTEER_EVENTS,
}

# Handlers that need the events from before they existed. ``kindhours migrate`` replays the
# history to each one that has not run yet.
REPLAY_HANDLERS = (
    "volunteers.replicate_service",
    "volunteers.keep_left_off_names",
    "volunteers.keep_stars",
    "activities.keep_calendar",
    "activities.keep_credit",
    "hours.keep_volunteer",
    "notifications.keep_phone",
    "notifications.keep_name",
    "notifications.keep_left_off_names",
    "notifications.keep_organisation",
    "registers.keep_volunteer",
    "registers.keep_organisation",
    "registers.keep_team",
    "registers.keep_left_off_names",
    "registers.count_activity",
    "registers.count_attendance",
    "registers.count_hours",
    "registers.count_honour",
    "registers.count_star",
    "registers.count_volunteer",
)

# Events that are stored in the outbox history but have no consumer.
UNSUBSCRIBED: tuple[type[Contract], ...] = ()

CONTRACTS: Mapping[str, Contract] = ContractsByType(
    kind for kinds in (*SUBSCRIPTIONS.values(), UNSUBSCRIBED) for kind in kinds
)

SERVICES = ("volunteers", "activities", "hours", "notifications", "registers")


def exchange_name(event_type: str) -> str:
    """Return the topic exchange of an event type, such as ``activities.events``."""
    return event_type.split(".", 1)[0] + ".events"


def dead_letter_queue_name(handler: str) -> str:
    """Return the name of the handler's dead-letter queue: ``hours.credit_attendance.dead``."""
    return handler + ".dead"


def has_subscribers(event_type: str) -> bool:
    """Return whether any handler subscribes to this type. Other types only go to the history."""
    return any(kind.type == event_type for kinds in SUBSCRIPTIONS.values() for kind in kinds)


def handlers_of(service: str) -> tuple[str, ...]:
    """Return the names of a service's handlers in catalogue order."""
    return tuple(name for name in SUBSCRIPTIONS if name.startswith(service + "."))


def find_event_error(handler: str, event: object) -> str | None:
    """Return why ``event`` is invalid or not meant for ``handler``, or None if it is valid."""
    if not isinstance(event, dict) or not isinstance(event.get("id"), str):
        return "not an event: no id"
    contract = CONTRACTS.get(str(event.get("type")))
    if contract is None or type(contract) not in SUBSCRIPTIONS[handler]:
        return f"{handler} does not hear {event.get('type')!r}"
    if not isinstance(event.get("dataversion"), int) or event["dataversion"] > contract.version:
        return f"version {event.get('dataversion')!r} is newer than {contract.version}"
    error = contract.fault(event.get("data"))
    return f"breaks its contract: {error}" if error else None
