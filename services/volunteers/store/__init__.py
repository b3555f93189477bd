"""Data access layer of the volunteers service, with one module per collection."""

from collections.abc import Callable
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.volunteers.core.accounts.store import generation_checks
from services.volunteers.core.accounts.store.codes import ChannelReplica, ResetCodes, SecondFactors
from services.volunteers.core.accounts.store.new_powers import NewPowers
from services.volunteers.core.accounts.store.passwords import Passwords
from services.volunteers.core.accounts.store.pending import PendingSignIns
from services.volunteers.core.accounts.store.sessions import Sessions, TokenRevocations
from services.volunteers.core.accounts.store.sign_ins import SignIns
from services.volunteers.core.accounts.store.throttles import DailyCounts, Throttles
from services.volunteers.core.accounts.store.wechat_links import WeChatLinks
from services.volunteers.core.directory import store as directory_store
from services.volunteers.core.organisations.store import tree
from services.volunteers.core.organisations.store.tree import Organisations
from services.volunteers.core.people.store import people
from services.volunteers.core.people.store.accesses import AccessLog
from services.volunteers.core.people.store.busy_days import BusyDays
from services.volunteers.core.people.store.claims import Claims
from services.volunteers.core.people.store.encryption import Vault
from services.volunteers.core.people.store.former_identities import FormerIdentities
from services.volunteers.core.people.store.office_notes import OfficeNotes
from services.volunteers.core.people.store.opening import ListedRecords
from services.volunteers.core.people.store.people import People
from services.volunteers.core.people.store.powers import Powers
from services.volunteers.core.people.store.service_records import ServiceRecords
from services.volunteers.core.people.store.staff import ProfileStaff
from services.volunteers.core.registration.store import ImportLookups
from services.volunteers.core.sms_budget.store import SmsCounts
from services.volunteers.core.star_ratings.store import StarAwards
from services.volunteers.core.teams import store as teams_store
from services.volunteers.core.teams.store import Teams
from services.volunteers.imports.earlier_hours import store as earlier_hours_store
from services.volunteers.imports.import_undo.store import UndoLookups
from services.volunteers.membership.privacy.store import DataRequests
from services.volunteers.settings import VolunteerSettings
from services.volunteers.staff.api_keys import store as api_keys_store
from services.volunteers.staff.staff_invitations.store import Invitations
from services.volunteers.store.format import FORMAT
from services.volunteers.store.inventory import INVENTORY
from services.volunteers.workspace.site.store import Setup, SiteSettings
from shared.replicas import site
from shared.replicas.counting_rules import CountingRulesReplica
from shared.replicas.left_off_names import LeftOffNames
from shared.replicas.merges import Merges
from shared.replicas.replica import Replica
from shared.security.keyring import KeyRing
from shared.storage.data_keys import DataKeys
from shared.storage.format import migrate
from shared.storage.kernel import IMPORTS_OUTBOX
from shared.storage.mongo import Db, transaction
from shared.storage.saved_views import SavedViews

Result = TypeVar("Result")

OUTBOXES = (
    earlier_hours_store.ROWS,
    directory_store.COLLECTION,
    people.COLLECTION,
    tree.COLLECTION,
    teams_store.COLLECTION,
    site.COLLECTION,
    api_keys_store.COLLECTION,
    generation_checks.COLLECTION,
    IMPORTS_OUTBOX,
)


class Store:
    """The service's repositories, encryption vault and password hasher."""

    def __init__(self, database: Db, settings: VolunteerSettings) -> None:
        self.database = database
        self.vault = Vault(settings.identity_keys, settings.blind_index_keys)
        self.data_keys = DataKeys(database, KeyRing("IDENTITY_KEYS", settings.identity_keys))
        self.former_identities = FormerIdentities(database, self.vault, self.data_keys)
        self.office_notes = OfficeNotes(database, self.data_keys)
        self.passwords = Passwords(settings.password_profile, settings.password_workers)
        self.invitations = Invitations(database, settings.token_private_key)
        self.site = SiteSettings(database)
        self.people = People(
            database,
            before_staff_change=self.invitations.record_void,
            before_staff_leaves=self.site.remove_from_contacts,
        )
        self.staff = ProfileStaff(database)
        self.powers = Powers(database, INVENTORY.powers)
        self.merges = Merges(database, INVENTORY)
        self.earlier_hours = earlier_hours_store.EarlierHours(database)
        self.import_lookups = ImportLookups(database)
        self.undo_lookups = UndoLookups(database)
        self.organisations = Organisations(database, before_change=self.invitations.record_void)
        self.service_records = ServiceRecords(database)
        self.office_messages = directory_store.OfficeMessages(database)
        self.busy_days = BusyDays(database)
        self.counting_rules = CountingRulesReplica(database)
        self.star_awards = StarAwards(database)
        self.preferences = Replica(database, "preferences", "volunteer_id", ["preferences"])
        self.left_off_names = LeftOffNames(database)
        self.saved_searches = SavedViews(database, "saved_searches", "search")
        self.sms_counts = SmsCounts(database)
        self.api_keys = api_keys_store.ApiKeys(database)
        self.setup = Setup(database)
        self.channels = ChannelReplica(database)
        self.second_factors = SecondFactors(self.people, self.vault)
        self.token_revocations = TokenRevocations(
            database, self.people, settings.access_token_minutes
        )
        self.sessions = Sessions(
            database, settings.session_days, settings.token_private_key, self.token_revocations
        )
        self.data_requests = DataRequests(database)
        self.pending_sign_ins = PendingSignIns(database)
        self.wechat_links = WeChatLinks(database)
        self.sign_ins = SignIns(database)
        self.new_powers = NewPowers(
            self.people, self.sign_ins, self.sessions, self.token_revocations
        )
        self.teams = Teams(database, before_appointing=self.new_powers.guard)
        self.throttles = Throttles(database)
        self.daily_counts = DailyCounts(database)
        self.claims = Claims(database, self.people)
        self.reset_codes = ResetCodes(database)
        self.accesses = AccessLog(database)
        self.listed_records = ListedRecords(self.people, self.powers, self.accesses)

    def prepare(self) -> None:
        """Migrate the database to this release's schema. Idempotent."""
        migrate(self.database, FORMAT)

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result:
        """Run ``work`` in a transaction. See shared.storage.mongo.transaction."""
        return transaction(self.database, work)
