"""Types of the stored volunteer, organisation and team records, and of updates to them."""

from datetime import datetime
from typing import NotRequired, TypedDict

from shared.time.births import StatedAge


class EncryptedIdentity(TypedDict):
    """An ID document with its number encrypted."""

    kind: str  # one of documents.KINDS, or "unverified" for a placeholder
    country: str
    cipher: bytes  # nonce and ciphertext
    key_version: int
    indexes: list[str]  # a "version:digest" blind index per active key


class MergerTrace(TypedDict):
    """The trace of a merger on a volunteer, team or sub-organisation, so that it can be undone."""

    from_id: str  # its own organisation, before any merger
    to_id: str  # the successor that it was handed to


class FormerHome(TypedDict):
    """An organisation that a volunteer belonged to, and when they last left it."""

    organisation_id: str
    until: datetime


class Merger(TypedDict):
    """An organisation's successor, and the state that undoing the merger restores."""

    successor_id: str
    parent_id: str | None  # before the merger
    status: str  # before the merger


class Guardian(TypedDict):
    name: str
    relation: str  # one of volunteers.RELATIONS
    phone: str
    accompanies: bool  # an adult will attend activities with the child
    consented_at: datetime


class Consent(TypedDict):
    version: str  # of the privacy notice
    at: datetime
    entered_by: str | None  # None if the volunteer accepted it themselves


class StatusChange(TypedDict):
    step: str  # "suspended", "left" or "returned"
    by: str
    reason: str | None
    at: datetime


class StatusBeforeDeath(TypedDict):
    status: str
    team_ids: list[str]


class TeamPeriodRow(TypedDict):
    """A time in a team; see shared/people/team_periods.py."""

    team_id: str
    since: str
    until: str
    merged_from: NotRequired[str]  # the duplicate that brought it


class Role(TypedDict):
    """A role and the root of the subtree where it applies."""

    role: str  # one of roles.ROLES
    organisation_id: str
    organisation_path: str


class RoleGrant(Role):
    by: str | None  # None if granted during set-up
    at: datetime


class RoleChange(TypedDict):
    step: str  # "given" or "taken"
    role: str
    organisation_id: str
    by: str | None
    at: datetime
    passes_desk: NotRequired[bool]  # taken by a hand-over that also passes on her desk seats


class SignInCode(TypedDict):
    hash: str
    expires_at: datetime
    by: str | None  # the coordinator who issued it; None for the server's command line


class AccountInvitation(TypedDict):
    """A link and a PIN with which a listed woman sets her password; see account_invitations/."""

    token_hash: str
    pin_hash: str  # of the token and the PIN together, so that the database reveals neither
    by: str
    at: datetime
    expires_at: datetime
    generation: int  # of the invited record
    inviter_generation: int
    merge_steps: int  # the length of the record's merge_history; a change voids the invitation
    used_at: datetime | None
    withdrawn_at: datetime | None


class UnconfirmedStep(TypedDict):
    """A step that could have put an account into other hands; see people/domain/evidence.py."""

    step: str
    by: str | None  # the member of staff who took part, if any
    record_id: str | None  # the claimed or merged profile
    since: datetime  # the first time
    at: datetime  # the last time


class SetAside(TypedDict):
    """The email settings that were suspended when the first SMS code was used without a password.

    Somebody else may have registered with that phone. They are restored, and the password works
    alone again, once one person shows both. See accounts/operations/phone_proofs.py.
    """

    email: str | None
    wants_email: bool


class EncryptedSecret(TypedDict):
    sealed: bytes  # in the vault's file format
    key_version: int


class SecondFactor(EncryptedSecret):
    """A TOTP secret."""

    since: datetime | None  # None while set-up is pending
    last: int  # the time step of the last accepted code, to prevent replay


class ImportOrigin(TypedDict):
    key: str  # derived from the source system and the volunteer's ID there
    source: str
    job_id: str
    row: NotRequired[str]  # derived from the job and the row of its file


class QualificationExpiry(TypedDict):
    name: str
    until: str | None  # the last valid day


class ServiceTotals(TypedDict):
    """A volunteer's credited minutes, replicated from the hours ledger."""

    minutes: int
    last: str | None  # the latest day of service, or its month or year if only that is known
    periods: dict[str, int]  # minutes by year and by month: "2026", "2026-05"


class DailyCount(TypedDict):
    day: str
    count: int


class ProfileFields(TypedDict, total=False):
    """Descriptive fields, which are defined in shared.contracts.volunteer_fields."""

    skills: list[str]
    service_kinds: list[str]


class BackgroundFields(TypedDict, total=False):
    """The fields that shared.contracts.volunteer_background defines. Empty means unknown."""

    political_status: str
    ethnicity: str
    education: str
    workplace: str


class SearchFields(TypedDict, total=False):
    """Fields that the store derives when it writes a volunteer."""

    pinyin: list[str]
    sort_name: str
    name_pieces: list[str]  # the name's suffixes and its pinyin, for a search by prefix
    phone_reversed: str | None
    ancestors: list[str]  # the IDs in organisation_path


class MergeStep(TypedDict):
    step: str  # "merged" into the other record, "absorbed" it, or "undone"
    other_id: str
    by: str
    reason: str
    at: datetime


class BeforeMerge(TypedDict):
    """The duplicate's state before it was merged."""

    status: str
    team_ids: list[str]
    led_team_ids: NotRequired[list[str]]  # the duplicate leads them again after an undo
    # Only in a merge in which the survivor took over the duplicate's teams.
    led: NotRequired[dict[str, bool]]  # by team id, whether the survivor was a leader already
    offers_number: NotRequired[bool]  # the survivor may bear this record's number


class NumberExchange(TypedDict):
    """A swap of volunteer numbers, stored on both merged records; see people/domain/numbers.py."""

    with_id: str
    own_number: str  # the number that this record was created with


class InheritedFrom(TypedDict):
    volunteer_id: str  # the duplicate
    until: str  # its expiry date


class Inherited(TypedDict):
    """An entry that a merge added or extended; see people/domain/inheritance.py."""

    field: str
    value: str
    own_until: str | None  # the survivor's own expiry date; None if it lacked the entry
    sources: list[InheritedFrom]


class MergeFields(TypedDict, total=False):
    """Fields of a record that took part in a merge.

    If A was merged into B, and then B into C, A has ``merged_into`` C and ``merge_chain`` [B, C],
    and C has both in ``merged_ids``. ``merge_targets`` lists all records that this one was ever
    merged into, even if the merge was undone.
    """

    merged_into: str | None
    merge_chain: list[str]
    merge_targets: list[str]
    merged_ids: list[str]
    before_merge: BeforeMerge | None  # restored by an undo
    number_exchange: NumberExchange | None
    inherited: list[Inherited]
    merge_history: list[MergeStep]
    not_duplicates: list[str]  # volunteers confirmed to be other people


class GuardianLink(TypedDict):
    """A confirmation that an account belongs to a child's guardian.

    ``confirmed_by`` is a coordinator, or the guardian herself if she brought the child.
    """

    guardian_id: str
    confirmed_by: str
    confirmed_at: datetime
    is_own_word: NotRequired[bool]  # no coordinator has checked it yet


class Statement(TypedDict):
    """A coordinator's word about a person who has shown no document."""

    by: str
    at: datetime


class NameChoice(TypedDict):
    """The latest choice on whether her name is left off shared lists; see name_choices/."""

    is_left_off: bool
    revision: int  # of the choice, which a duty's sheet may raise too
    by: str | None  # None if unknown
    at: datetime


class OfficeNote(TypedDict):
    """A part of the office's note on a person; see office_notes/."""

    organisation_id: str  # the volunteer's organisation when the text was written
    text: str


class DirectoryFields(TypedDict, total=False):
    """Optional fields by which the office finds and contacts volunteers."""

    qualification_expiry: list[QualificationExpiry]  # of the attested ones that expire
    expiry_periods: list[QualificationExpiry]  # imported as only a month or year
    withdrawn_qualifications: list[QualificationExpiry]  # as before staff cut them
    availability: list[str]  # keys of WEEKLY_SLOTS; empty if not stated
    accepts_invitations: bool  # True if absent
    accepts_messages: bool  # True if absent
    name_choice: NameChoice
    moved_preferences: dict[str, object]  # her notification settings at Move in
    sealed_notes: bytes  # the next two, encrypted; see people/store/office_notes.py
    office_notes: list[OfficeNote]  # oldest first
    imported_remarks: list[str]  # fingerprints of the lines that lists have added


class SecurityFields(TypedDict, total=False):
    """Optional fields about an account's sign-in, and the evidence of who holds it."""

    invitation: AccountInvitation  # the latest
    provisional_by: str | None  # who issued the code, until identity is confirmed
    unconfirmed: list[UnconfirmedStep]
    check_number: str | None  # read it with evidence.get_check_number
    phone_proved_at: datetime | None  # read it with is_phone_proved
    set_aside: SetAside | None
    had_own_password: bool  # a code replaced a password that was not provisional
    has_confirmed_password: bool  # a coordinator has seen the owner sign in
    reached_by: dict[str, str | None]  # who entered the "sms" and "email" contact
    second_factor: SecondFactor | None


class ListFields(TypedDict, total=False):
    """Optional fields of a profile that staff entered, and of the claims to it."""

    by_name_only: bool  # entered on site or from a list, and still incomplete
    entry_confirmed: Statement  # entered on site, and since put on the office's list
    adult: Statement | None  # stated to be an adult; None once that is withdrawn
    claim_asked_at: datetime  # the last request to claim, matched or not
    claimant_ids: list[str]  # accounts that claim this record and await a check


class HistoryFields(TypedDict, total=False):
    """Optional fields about earlier roles, organisations and accounts, erasure and death."""

    role_history: list[RoleChange]  # read it with roles.history
    handover: MergerTrace | None
    former_homes: list[FormerHome]
    team_periods: list[TeamPeriodRow]
    former_identities: list[str]  # keyed hashes; see people/store/former_identities.py
    former_account_ids: list[str]  # the accounts whose hashes this one has matched
    closed: str | None  # "erased" or "deceased"; None after a death was undone
    erased_at: datetime
    died_on: str | None  # ISO 8601; None if unknown
    before_death: StatusBeforeDeath


class OptionalFields(
    BackgroundFields,
    DirectoryFields,
    SecurityFields,
    ListFields,
    HistoryFields,
    MergeFields,
    SearchFields,
):
    """The optional fields that both a stored volunteer and an update may have."""


class AccountState(OptionalFields):
    """The volunteer fields that do not come from registration input."""

    status: str  # one of volunteers.STATUSES
    standings: list[StatusChange]  # oldest first
    team_ids: list[str]
    qualifications: list[str]  # attested by a coordinator
    earned: NotRequired[list[QualificationExpiry]]  # derived from course passes
    service: NotRequired[ServiceTotals]  # derived from credits; absent without any
    service_days: NotRequired[str]  # see add_credits; an index returns top-level fields fastest
    period_minutes: NotRequired[int]  # not stored; added by a search with a period
    messaged: NotRequired[DailyCount]  # office messages received
    grants: list[RoleGrant]
    password_hash: str | None
    sign_in_code: SignInCode | None
    revision: int
    created_at: datetime
    registered_on: NotRequired[str]  # see stated_dates.py
    created_by: str | None  # None after self-registration
    guardian_links: NotRequired[list[GuardianLink]]
    from_list: NotRequired[bool]  # imported by name only, so the birth date is no estimate
    stated_age: NotRequired[StatedAge]  # of a child whom a guardian brought
    imported: NotRequired[ImportOrigin]
    second_factor_offered: NotRequired[SecondFactor]
    undone: NotRequired[bool]  # erased by the undo of its import; False once restored
    not_before: NotRequired[datetime]  # access tokens issued earlier are revoked
    approves_until: NotRequired[datetime]  # the expiry of the last hand-over for her to approve
    generation: NotRequired[int]  # see shared/security/generations.py


class Volunteer(AccountState, ProfileFields):
    """A document of the ``people`` collection, without its outbox."""

    _id: str
    number: str  # the 12-digit volunteer number
    name: str
    sex: str  # "" if unknown; only while by_name_only
    birth_date: str  # while by_name_only, also 1970-05, 1970 or ""; see shared/time/births.py
    identity: EncryptedIdentity
    residence_code: str | None
    phone: str | None  # E.164
    email: str | None
    wants_email: bool
    language: str
    consents: list[Consent]  # oldest first
    guardian: Guardian | None
    organisation_id: str
    organisation_path: str


class VolunteerChanges(OptionalFields, ProfileFields, total=False):
    """A partial update of a Volunteer."""

    number: str
    name: str
    sex: str
    birth_date: str
    identity: EncryptedIdentity
    residence_code: str | None
    phone: str | None
    email: str | None
    wants_email: bool
    language: str
    consents: list[Consent]
    guardian: Guardian | None
    guardian_links: list[GuardianLink]
    organisation_id: str
    organisation_path: str
    status: str
    standings: list[StatusChange]
    team_ids: list[str]
    qualifications: list[str]
    grants: list[RoleGrant]
    password_hash: str | None
    sign_in_code: SignInCode | None


class FormerParent(TypedDict):
    """An organisation's parent up to and including ``last_year``."""

    last_year: int
    parent_id: str


class Move(TypedDict):
    path: str  # before the move
    at: datetime


class Position(TypedDict):
    """The facts about an organisation that decide who reads its confidential records."""

    path: str
    status: str
    successor_id: str | None


class Reorganisation(TypedDict):
    """A move, merger, closure or revoked merger that waits for a second person."""

    id: str
    organisation_id: str  # the one that the administrator chose; those below it follow
    change: str  # one of REORGANISATIONS in shared/contracts/volunteers.py
    by: str  # empty if the announcement of a merger named nobody
    at: datetime
    until: datetime


class Hold(Reorganisation):
    """A reorganisation, with the position that one organisation had before it."""

    position: Position


class HoldSummary(Position):
    """The oldest hold's position, and the end of the last hold, as events carry them."""

    until: str


class HoldConfirmation(TypedDict):
    hold_id: str
    by: str
    at: datetime


class Organisation(TypedDict):
    """A document of the ``organisations`` collection, without its outbox.

    Three fields record moves. If a village moves from town A to B and on to C, all in 2026:

    - ``moved_from`` holds both old paths, but only until the records that copy them are updated.
    - ``former_parents`` says that A was the parent up to 2025, for the figures of past years.
    - ``past_parent_ids`` holds A and B, so that an import still finds the village under either.
    """

    _id: str
    name: str
    level: str  # one of organisations.LEVELS
    code: str | None  # GB/T 2260 area code
    parent_id: str | None  # None for the root
    path: str  # "/id/id/…/", from the root to this organisation
    status: str  # "active" or "closed"
    revision: int
    created_at: datetime
    founded_on: NotRequired[str]  # see stated_dates.py
    moved_from: NotRequired[list[Move]]  # kept until volunteers, teams and roles are updated
    former_parents: NotRequired[list[FormerParent]]  # oldest first
    past_parent_ids: NotRequired[list[str]]  # all of them, so that imports recognise old lists
    merger: NotRequired[Merger | None]
    merger_revision: NotRequired[int]  # of the last successor_changed event applied
    handover: NotRequired[MergerTrace | None]
    holds: NotRequired[list[Hold]]  # oldest first; see organisations/domain/holds.py
    hold: NotRequired[HoldSummary | None]  # derived from ``holds``
    hold_confirmations: NotRequired[list[HoldConfirmation]]
    untold: NotRequired[bool]  # changed with an ancestor; the event is not yet published


class OrganisationChanges(TypedDict, total=False):
    """A partial update of an Organisation."""

    name: str
    founded_on: str
    code: str | None
    parent_id: str | None
    path: str
    status: str
    moved_from: list[Move]
    merger: Merger | None
    merger_revision: int
    handover: MergerTrace | None
    former_parents: list[FormerParent]
    past_parent_ids: list[str]
    holds: list[Hold]
    hold: HoldSummary | None
    hold_confirmations: list[HoldConfirmation]


class Team(TypedDict):
    """A document of the ``teams`` collection, without its outbox."""

    _id: str
    name: str
    organisation_id: str
    organisation_path: str
    ancestors: NotRequired[list[str]]  # the IDs in organisation_path, added by the store
    handover: NotRequired[MergerTrace | None]
    leader_ids: list[str]
    has_lost_leader: NotRequired[bool]  # it had a leader and now has none
    status: str  # "active" or "dissolved"
    dissolved_on: NotRequired[str | None]
    revision: int
    created_at: datetime
    founded_on: NotRequired[str]  # see stated_dates.py


class TeamChanges(TypedDict, total=False):
    """A partial update of a Team."""

    name: str
    founded_on: str
    organisation_id: str
    handover: MergerTrace | None
    organisation_path: str
    ancestors: list[str]
    leader_ids: list[str]
    has_lost_leader: bool
    status: str
    dissolved_on: str | None
