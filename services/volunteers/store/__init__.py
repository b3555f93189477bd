"""Data access layer of the volunteers service, with one module per collection."""

from collections.abc import Callable
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import (
    earlier_hours,
    office_messages,
    organisations,
    people,
    site,
    teams,
)
from services.volunteers.store.accesses import AccessLog
from services.volunteers.store.channels import ChannelReplica
from services.volunteers.store.data_requests import DataRequests
from services.volunteers.store.encryption import Vault
from services.volunteers.store.format import FORMAT
from services.volunteers.store.former_identities import FormerIdentities
from services.volunteers.store.import_lookups import ImportLookups
from services.volunteers.store.inventory import INVENTORY
from services.volunteers.store.organisations import Organisations
from services.volunteers.store.passwords import Passwords
from services.volunteers.store.people import People
from services.volunteers.store.reset_codes import ResetCodes
from services.volunteers.store.second_factors import SecondFactors
from services.volunteers.store.service_records import ServiceRecords
from services.volunteers.store.sessions import Sessions
from services.volunteers.store.setup import Setup
from services.volunteers.store.sign_ins import SignIns
from services.volunteers.store.site import SiteSettings
from services.volunteers.store.teams import Teams
from services.volunteers.store.throttles import Throttles
from services.volunteers.store.token_revocations import TokenRevocations
from shared.keyring import KeyRing
from shared.merges import Merges
from shared.storage.data_keys import DataKeys
from shared.storage.format import migrate
from shared.storage.mongo import Db, transaction
from shared.storage.saved_views import SavedViews

Result = TypeVar("Result")

OUTBOXES = (
    earlier_hours.ROWS,
    office_messages.COLLECTION,
    people.COLLECTION,
    organisations.COLLECTION,
    teams.COLLECTION,
    site.COLLECTION,
)


class Store:
    """The service's repositories, encryption vault and password hasher."""

    def __init__(self, database: Db, settings: VolunteerSettings) -> None:
        self.database = database
        self.vault = Vault(settings.identity_keys, settings.blind_index_keys)
        self.data_keys = DataKeys(database, KeyRing("IDENTITY_KEYS", settings.identity_keys))
        self.former_identities = FormerIdentities(database, self.vault, self.data_keys)
        self.passwords = Passwords(settings.password_profile, settings.password_workers)
        self.people = People(database)
        self.merges = Merges(database, INVENTORY)
        self.earlier_hours = earlier_hours.EarlierHours(database)
        self.import_lookups = ImportLookups(database)
        self.organisations = Organisations(database)
        self.service_records = ServiceRecords(database)
        self.office_messages = office_messages.OfficeMessages(database)
        self.saved_searches = SavedViews(database, "saved_searches", "search")
        self.teams = Teams(database)
        self.site = SiteSettings(database)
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
        self.sign_ins = SignIns(database)
        self.throttles = Throttles(database)
        self.reset_codes = ResetCodes(database)
        self.accesses = AccessLog(database)

    def prepare(self) -> None:
        """Migrate the database to this release's schema. Idempotent."""
        migrate(self.database, FORMAT)

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result:
        """Run ``work`` in a transaction. See shared.storage.mongo.transaction."""
        return transaction(self.database, work)
