"""Data access layer of the volunteers service, with one module per collection."""

from collections.abc import Callable
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import organisations, people, site, teams
from services.volunteers.store.accesses import Accesses
from services.volunteers.store.endings import Endings
from services.volunteers.store.format import keeping
from services.volunteers.store.lists import Lists
from services.volunteers.store.organisations import Organisations
from services.volunteers.store.own_codes import OwnCodes
from services.volunteers.store.passwords import Passwords
from services.volunteers.store.people import People
from services.volunteers.store.sealing import Vault
from services.volunteers.store.second_factors import SecondFactors
from services.volunteers.store.sending import Sending
from services.volunteers.store.sessions import Sessions
from services.volunteers.store.setup import Setup
from services.volunteers.store.sign_ins import SignIns
from services.volunteers.store.site import Sites
from services.volunteers.store.teams import Teams
from services.volunteers.store.throttles import Throttles
from shared.storage.format import migrate
from shared.storage.mongo import Db, transaction

Found = TypeVar("Found")

OUTBOXES = (people.COLLECTION, organisations.COLLECTION, teams.COLLECTION, site.COLLECTION)


class Store:
    """The service's repositories, encryption vault and password hasher."""

    def __init__(self, database: Db, settings: VolunteerSettings) -> None:
        self.database = database
        self.vault = Vault(settings.identity_keys, settings.blind_index_keys)
        self.passwords = Passwords(settings.password_profile, settings.password_workers)
        self.people = People(database)
        self.lists = Lists(database)
        self.organisations = Organisations(database)
        self.teams = Teams(database)
        self.site = Sites(database)
        self.setup = Setup(database)
        self.sending = Sending(database)
        self.second_factors = SecondFactors(self.people, self.vault)
        self.endings = Endings(database, self.people, settings.access_token_minutes)
        self.sessions = Sessions(
            database, settings.session_days, settings.token_private_key, self.endings
        )
        self.sign_ins = SignIns(database)
        self.throttles = Throttles(database)
        self.own_codes = OwnCodes(database)
        self.accesses = Accesses(database)
        self._accesses_days = settings.accesses_days

    def prepare(self) -> None:
        """Migrate the database to this release's schema. Idempotent."""
        migrate(self.database, keeping(self._accesses_days))

    def transaction(self, work: Callable[[ClientSession], Found]) -> Found:
        """Run ``work`` in a transaction. See shared.storage.mongo.transaction."""
        return transaction(self.database, work)
