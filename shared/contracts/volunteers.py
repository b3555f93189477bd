"""Events published by the volunteers service. They never contain an ID number."""

from typing import ClassVar

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Contract, Instant, integer, merge_origin, text
from shared.contracts.volunteer_fields import ON_ROSTER

LANGUAGES = ("zh", "en")
STATUSES = ("active", "suspended", "left")
COLOURS = ("red", "plum", "green", "blue")
WORK_PARTS = ("roles", "desk", "charge", "papers")
LEVELS = ("city", "county", "town", "village", "grid", "unit")


def _stated_date() -> fields.String:
    description = (
        "The day, month or year that an import or the office stated; empty if unknown. "
        "Absent if the record began when it was entered."
    )
    return fields.String(metadata={"description": description})


def _undone() -> fields.Boolean:
    description = "True if the import that added the record was undone. It then counts in no year."
    return fields.Boolean(metadata={"description": description})


class QualificationExpiry(Schema):
    name = text()
    until = text(metadata={"description": "Last day of validity, YYYY-MM-DD."})


class PublishedTeamPeriod(Schema):
    team_id = text()
    since = text(metadata={"description": "Her first day, YYYY-MM-DD. Empty if there is none."})
    until = text(metadata={"description": "Her last day. Empty while she is a member."})


class HeldRole(Schema):
    role = text()
    organisation_id = text()


class StatedAge(Schema):
    """A child's age as a guardian gave it on one day."""

    years = integer()
    on = text(metadata={"description": "YYYY-MM-DD"})


class PublishedNameChoice(Schema):
    """Whether a person's name is left off shared lists."""

    is_left_off = fields.Boolean(required=True)
    revision = integer(metadata={"description": "Of the choice. The highest holds."})
    is_own = fields.Boolean(
        metadata={"description": "True if she left it off herself, and no staff confirmed that."}
    )


class NotificationChoices(Schema):
    """The notification settings that a person chose. Null, or a missing kind, is the default."""

    language = fields.String(required=True, allow_none=True, validate=validate.OneOf(LANGUAGES))
    email = fields.Dict(
        keys=fields.String(validate=validate.Regexp(r"^[a-z_]{1,60}$")),
        values=fields.Boolean(),
        required=True,
    )
    sms = fields.Boolean(required=True, allow_none=True)
    wechat = fields.Boolean(required=True, allow_none=True)


class EndedTie(Schema):
    id = text()
    until = Instant(required=True, metadata={"description": "When it last ended."})


class EndedRole(EndedTie):
    since = Instant(
        metadata={"description": "When she first had a role there, or one that led to it."}
    )


class RoleLoss(Schema):
    """The revocation of a coordinator's or administrator's role."""

    organisation_id = text()
    remaining_ids = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "The organisations where the person still had such a role."},
    )
    at = Instant(required=True)
    passes_desk = fields.Boolean(
        metadata={"description": "True if a `work_handed_over` event passes on her desk seats."}
    )


class VolunteerState(Contract):
    """The full public state of a volunteer. The highest ``revision`` is current."""

    class Meta(Contract.Meta):
        include: ClassVar = {field.name: fields.String() for field in ON_ROSTER}

    volunteer_id = text()
    number = text(metadata={"description": "The public volunteer number."})
    name = text()
    pinyin = fields.List(
        fields.String(), required=True, metadata={"description": "All readings, lower case."}
    )
    sex = fields.String(
        required=True,
        validate=validate.OneOf(("female", "male", "")),
        metadata={"description": "Empty if unknown, which requires that identified is false."},
    )
    birth_date = text(
        metadata={
            "description": "YYYY-MM-DD. If identified is false, also YYYY-MM, YYYY or empty."
        },
    )
    phone = fields.String(required=True, allow_none=True, metadata={"description": "E.164"})
    email = fields.String(required=True, allow_none=True)
    wants_email = fields.Boolean(required=True)
    language = fields.String(required=True, validate=validate.OneOf(LANGUAGES))
    status = fields.String(required=True, validate=validate.OneOf(STATUSES))
    organisation_id = text()
    organisation_path = text(metadata={"description": "/id/id/…/ from the root, slash at the end"})
    team_ids = fields.List(fields.String(), required=True)
    team_periods = fields.List(
        fields.Nested(PublishedTeamPeriod()),
        metadata={
            "description": (
                "When her hours count for each team. If absent, all of them count for team_ids."
            )
        },
    )
    qualifications = fields.List(fields.String(), required=True)
    qualification_expiry = fields.List(
        fields.Nested(QualificationExpiry()),
        metadata={"description": "A qualification that is not listed here never expires."},
    )
    roles = fields.List(
        fields.Nested(HeldRole()),
        metadata={"description": "Staff roles. Only the access token grants permissions."},
    )
    availability = fields.List(
        fields.String(), metadata={"description": "Such as sat_morning; empty if not stated."}
    )
    background = fields.Dict(
        keys=fields.String(),
        values=fields.String(),
        metadata={
            "description": (
                "The known ones of political_status, ethnicity, education and workplace. Only she "
                "and her coordinators may read them."
            )
        },
    )
    name_choice = fields.Nested(
        PublishedNameChoice(),
        metadata={
            "description": (
                "Absent if none was made. A person is left off if any of her merged records is."
            )
        },
    )
    moved_preferences = fields.Nested(
        NotificationChoices(),
        metadata={"description": "From Move in. They apply until she saves her settings here."},
    )
    accepts_invitations = fields.Boolean(metadata={"description": "True if absent."})
    identified = fields.Boolean(
        metadata={
            "description": (
                "False for someone entered or imported by name only. Hours are withheld unless the "
                "person is listed and the hour rule identity_required is off."
            )
        }
    )
    listed = fields.Boolean(
        metadata={
            "description": (
                "True for someone without an ID whom a coordinator imported, entered or confirmed. "
                "Absent otherwise."
            )
        }
    )
    unclaimed = fields.Boolean(
        metadata={
            "description": (
                "True while someone whom staff imported or entered has set no password. Absent for "
                "someone who registered herself."
            )
        }
    )
    adult = fields.Boolean(
        metadata={
            "description": (
                "True if a coordinator stated that the person is an adult, false if that was "
                "withdrawn. It counts only while birth_date is empty."
            )
        }
    )
    handed_over = fields.Boolean(
        metadata={
            "description": (
                "True while only one coordinator has confirmed a claim or merge into this account. "
                "Its time credits cannot be spent meanwhile."
            )
        }
    )
    stated_age = fields.Nested(
        StatedAge(), metadata={"description": "Counts only while birth_date is empty."}
    )
    guardian_ids = fields.List(
        fields.String(), metadata={"description": "A child's linked guardians, if ever any."}
    )
    claimant_ids = fields.List(
        fields.String(),
        metadata={
            "description": (
                "Accounts that may belong to the same person as this listed profile, and await a "
                "check in person. Their owners must not learn of it."
            )
        },
    )
    merged_into = fields.String(
        allow_none=True,
        metadata={"description": "The surviving volunteer, while this record is merged."},
    )
    merge_chain = fields.List(
        fields.String(), metadata={"description": "The merges that lead there, nearest first."}
    )
    merge_targets = fields.List(
        fields.String(), metadata={"description": "All records that this one was ever merged into."}
    )
    merged_ids = fields.List(
        fields.String(), metadata={"description": "The records now merged into this one."}
    )
    number_from = fields.String(
        allow_none=True,
        metadata={
            "description": (
                "The record that `number` was first issued to, while the two are merged and bear "
                "each other's number. An account bears the number of its owner's listed record."
            )
        },
    )
    former_merges = fields.List(
        fields.Nested(EndedTie()),
        metadata={"description": "The records from which this one was separated again."},
    )
    former_organisations = fields.List(
        fields.Nested(EndedTie()),
        metadata={"description": "Where the person once belonged or held a role."},
    )
    former_account_ids = fields.List(
        fields.String(), metadata={"description": "Earlier accounts with the same identity."}
    )
    ended_roles = fields.List(
        fields.Nested(EndedRole()),
        metadata={"description": "The organisations in which the person has lost any role."},
    )
    role_losses = fields.List(fields.Nested(RoleLoss()))
    deactivated_at = Instant(
        metadata={"description": "When the person was last suspended or left."}
    )
    closed = fields.String(
        allow_none=True,
        validate=validate.OneOf(("erased", "deceased")),
        metadata={"description": "Set if the person must receive no more messages."},
    )
    died_on = fields.String(
        allow_none=True, metadata={"description": "The date of a recorded death, if it is known."}
    )
    registered_on = _stated_date()
    undone = _undone()
    revision = integer()


class VolunteerRegistered(VolunteerState):
    """A volunteer registered, or was added by staff or by an import."""

    type = "volunteers.volunteer_registered"


class VolunteerChanged(VolunteerState):
    """Details, roles, teams, qualifications or the status of a volunteer changed."""

    type = "volunteers.volunteer_changed"
    change = fields.String(
        required=True,
        validate=validate.OneOf(
            ("details", "teams", "qualifications", "suspended", "left", "returned")
        ),
    )
    reason = fields.String(
        metadata={
            "description": "The reason for a status change, if given. Shown to the volunteer."
        }
    )


class OfficeMessageSent(Contract):
    """A coordinator wrote to people found in the directory. Published once per recipient."""

    type = "volunteers.office_message_sent"
    message_id = text()
    volunteer_id = text()
    title = text()
    message = text(metadata={"description": "The coordinator's text, untranslated."})
    organisation = text(metadata={"description": "The name of the sender's organisation."})


class TeamMemberAdded(Contract):
    """Somebody else added a volunteer to a team. Addressed to that volunteer."""

    type = "volunteers.team_member_added"
    volunteer_id = text()
    merged_from = merge_origin()
    team_id = text()
    team_name = text()
    added_by_name = text()


class RoleRemoved(Contract):
    """Somebody else removed one of a volunteer's roles. Addressed to that volunteer."""

    type = "volunteers.role_removed"
    volunteer_id = text()
    role = text(metadata={"description": "organiser, coordinator or administrator."})
    organisation = text(metadata={"description": "The name of the role's organisation."})


class WorkHandedOver(Contract):
    """A successor took over a cadre's work. Roles and teams have moved; other records follow.

    It may arrive before or after the two women's ``volunteer_changed``.
    """

    type = "volunteers.work_handed_over"
    hand_over_id = text()
    predecessor_id = text()
    predecessor_revision = integer()
    successor_id = text()
    successor_revision = integer()
    by = text(metadata={"description": "The sender: the predecessor or a superior."})
    at = Instant(required=True)
    organisation_ids = fields.List(
        fields.String(), required=True, metadata={"description": "The subtrees that it covers."}
    )
    parts = fields.List(fields.String(validate=validate.OneOf(WORK_PARTS)), required=True)


class WorkHandoverChanged(Contract):
    """A hand-over of work reached a new stage. Addressed to one party, or to an approver."""

    type = "volunteers.work_handover_changed"
    volunteer_id = text()
    change = text(metadata={"description": "offered, accepted, declined, withdrawn or completed."})
    organisation = text(metadata={"description": "The name of the office."})
    case_url = text(metadata={"description": "The page that the message opens."})


class GuardianLinked(Contract):
    """A coordinator linked a guardian to a child. Addressed to the child or to another guardian.

    It does not name the guardian, who may have reason to hide from the others.
    """

    type = "volunteers.guardian_linked"
    volunteer_id = text()
    child_number = text()
    added_by_name = text()


class ProfilesMerged(Contract):
    """A duplicate was merged into the volunteer's record. Data follows ``volunteer_changed``."""

    type = "volunteers.profiles_merged"
    volunteer_id = text()
    number = text(metadata={"description": "The other record's volunteer number."})


class ProfilesSeparated(ProfilesMerged):
    """A merge was undone. Published for each of the two volunteers."""

    type = "volunteers.profiles_separated"


class NameRestored(Contract):
    """A volunteer's name is no longer left off shared lists."""

    type = "volunteers.name_restored"
    volunteer_id = text()


class NumberChanged(Contract):
    """A merge gave an account the number of its owner's listed record, or an undo took it back."""

    type = "volunteers.number_changed"
    volunteer_id = text()
    number = text(metadata={"description": "The volunteer number from now on."})
    number_before = text()
    is_undone = fields.Boolean(
        required=True,
        metadata={"description": "True if number_before went back to the other record."},
    )


class SignInCodeIssued(Contract):
    """A member of staff issued a code with which a volunteer can set a password."""

    type = "volunteers.sign_in_code_issued"
    volunteer_id = text()
    issued_by = text(metadata={"description": "The issuer's volunteer_id."})
    organisation = text(metadata={"description": "The name of the issuer's organisation."})


class PasswordCodeRequested(Contract):
    """A code to sign in, reset a password or claim a record is to be sent by SMS or email."""

    type = "volunteers.password_code_requested"
    volunteer_id = text()
    by = fields.String(required=True, validate=validate.OneOf(("sms", "email")))
    code = text(metadata={"description": "Six digits. This event is purged from the history."})
    until = Instant(required=True, metadata={"description": "When the code expires."})


class RenewalReused(Contract):
    """A refresh token was used twice, which suggests theft, so its session was ended."""

    type = "volunteers.renewal_reused"
    volunteer_id = text()


class SignInChanged(Contract):
    """A volunteer's phone number, email address, password or two-step verification changed.

    The security notification goes to the previous email address, and to a replaced phone number.
    """

    type = "volunteers.sign_in_changed"
    volunteer_id = text()
    what = fields.String(
        required=True, validate=validate.OneOf(("phone", "email", "password", "second_factor"))
    )
    email_before = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "The previous address. This event is purged from the history."},
    )
    phone_before = fields.String(
        allow_none=True, metadata={"description": "The replaced number, if the phone changed."}
    )
    merged = fields.Boolean(
        metadata={"description": "The profile was merged into one with another phone number."}
    )


class WechatLinkChanged(Contract):
    """A volunteer's profile was linked to a WeChat user, or unlinked: then both ids are null."""

    type = "volunteers.wechat_link_changed"
    volunteer_id = text()
    account_id = fields.String(
        required=True, allow_none=True, metadata={"description": "As in `sending_changed`."}
    )
    open_id = fields.String(required=True, allow_none=True)
    revision = integer()


class AccessEnded(Contract):
    """Access tokens were revoked after a sign-out, password change, role removal or suspension."""

    type = "volunteers.access_ended"
    volunteer_id = text()
    session_id = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "The revoked session; null for all of the person's sessions."},
    )
    before = Instant(required=True, metadata={"description": "Earlier tokens are revoked."})
    until = Instant(required=True, metadata={"description": "When the last revoked token expires."})


class GenerationStarted(Contract):
    """An account may have changed hands, so the links and codes that it handed out have ended."""

    type = "volunteers.generation_started"
    volunteer_id = text()
    generation = fields.Integer(
        required=True,
        strict=True,
        metadata={"description": "Only ever grows. Links and codes of a lower one have ended."},
    )
    not_before = Instant(
        required=True,
        allow_none=True,
        metadata={"description": "Earlier access tokens are revoked; null if none ever was."},
    )
    disowned_since = Instant(
        metadata={"description": "After an undone claim: since when the claimant held the account."}
    )


class GenerationsPublished(Contract):
    """Every `generation_started` so far has been published. Sent every ten minutes."""

    type = "volunteers.generations_published"
    as_of = Instant(required=True, metadata={"description": "By the machine's clock."})


class FormerParent(Schema):
    """An organisation's parent up to and including ``last_year``."""

    last_year = integer()
    parent_id = text()


REORGANISATIONS = ("moved", "merged", "closed", "restored")
"""The changes that can give confidential records new readers. "restored" revokes a merger."""


class OrganisationHold(Schema):
    """The position by which confidential records are read until a reorganisation is confirmed."""

    path = text()
    status = fields.String(required=True, validate=validate.OneOf(("active", "closed")))
    successor_id = fields.String(required=True, allow_none=True)
    until = text(metadata={"description": "The instant at which it ends without a confirmation."})


class OrganisationReorganised(Contract):
    """An organisation was moved, merged or closed, or its merger was revoked.

    Addressed to each present or recent coordinator at or below it.
    """

    type = "volunteers.organisation_reorganised"
    volunteer_id = text()
    organisation = text(metadata={"description": "The organisation's name."})
    change = fields.String(required=True, validate=validate.OneOf(REORGANISATIONS))


class OrganisationChanged(Contract):
    """An organisation was added to the tree, renamed, moved, merged or closed."""

    type = "volunteers.organisation_changed"
    organisation_id = text()
    name = text()
    level = fields.String(required=True, validate=validate.OneOf(LEVELS))
    code = fields.String(required=True, allow_none=True, metadata={"description": "GB/T 2260"})
    parent_id = fields.String(required=True, allow_none=True)
    path = text()
    status = fields.String(required=True, validate=validate.OneOf(("active", "closed")))
    former_parents = fields.List(
        fields.Nested(FormerParent()),
        metadata={"description": "Oldest first. Earlier years' figures count under these."},
    )
    successor_id = fields.String(
        allow_none=True, metadata={"description": "The organisation it was merged into."}
    )
    hold = fields.Nested(OrganisationHold(), allow_none=True)
    founded_on = _stated_date()
    undone = _undone()
    revision = integer()


class SiteChanged(Contract):
    """The site settings (name, colour, logo, text or menu) changed."""

    type = "volunteers.site_changed"
    site_id = text(metadata={"description": 'Always "site".'})
    name = fields.String(required=True)
    name_en = fields.String(required=True, metadata={"description": "Any text may be empty."})
    colour = fields.String(required=True, validate=validate.OneOf(COLOURS))
    welcome = fields.String(required=True)
    welcome_en = fields.String(required=True)
    contact = fields.String(required=True)
    filing = fields.String(required=True, metadata={"description": "ICP filing number (备案号)."})
    police_filing = fields.String(metadata={"description": "Police filing number (公安备案号)."})
    logo = fields.String(
        required=True, allow_none=True, metadata={"description": "PNG, base64, a few kilobytes"}
    )
    logo_version = fields.String(required=True)
    hidden_areas = fields.List(
        fields.String(), metadata={"description": "The areas left out of the office menu."}
    )
    revision = integer()


class BranchSiteChanged(Contract):
    """An organisation directly under the top one changed its own site settings. Null inherits."""

    type = "volunteers.branch_site_changed"
    site_id = text(metadata={"description": "The organisation's id."})
    name = fields.String(required=True, allow_none=True)
    name_en = fields.String(required=True, allow_none=True)
    colour = fields.String(required=True, allow_none=True, validate=validate.OneOf(COLOURS))
    welcome = fields.String(required=True, allow_none=True)
    welcome_en = fields.String(required=True, allow_none=True)
    contact = fields.String(required=True, allow_none=True)
    logo = fields.String(required=True, allow_none=True)
    logo_version = fields.String(required=True, allow_none=True)
    hidden_areas = fields.List(fields.String(), required=True, allow_none=True)
    revision = integer()


class TeamChanged(Contract):
    """A team was created, renamed, moved or dissolved, or its leaders changed."""

    type = "volunteers.team_changed"
    team_id = text()
    name = text()
    organisation_id = text()
    organisation_path = text()
    leader_ids = fields.List(fields.String(), required=True)
    status = fields.String(required=True, validate=validate.OneOf(("active", "dissolved")))
    founded_on = _stated_date()
    dissolved_on = fields.String(
        allow_none=True, metadata={"description": "The last day whose hours count for the team."}
    )
    undone = _undone()
    revision = integer()
