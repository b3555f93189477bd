"""Database access for the activities service, with one module per collection or use case."""

from collections.abc import Callable
from threading import Lock
from typing import TypeVar
from zlib import crc32

from pymongo.client_session import ClientSession

from services.activities.core.attendance.store.arrivals import DoorArrivals
from services.activities.core.attendance.store.attempts import Attempts
from services.activities.core.attendance.store.attendance import Attendance
from services.activities.core.attendance.store.on_site import OnSite
from services.activities.core.closing.store.endings import Endings
from services.activities.core.closing.store.photos import Photos
from services.activities.core.courses.store import Learners
from services.activities.core.credited_minutes.store import Credits
from services.activities.core.messages import store as messages_store
from services.activities.core.messages.store import Messages
from services.activities.core.news.store import News
from services.activities.core.profile_changes.store import MergedSignUps
from services.activities.core.programme.store import activities
from services.activities.core.programme.store.activities import Activities
from services.activities.core.programme.store.places import Places
from services.activities.core.programme.store.public import Programme
from services.activities.core.programme.store.series import SeriesQueries
from services.activities.core.replicas.store import people
from services.activities.core.replicas.store.generations import Generations
from services.activities.core.replicas.store.left_off_names import PublishedLeftOffNames
from services.activities.core.replicas.store.organisations import Replicas
from services.activities.core.replicas.store.people import People
from services.activities.core.shared_texts.store.mentions import Mentions
from services.activities.core.sign_ups.store import access_log, sign_ups
from services.activities.core.sign_ups.store.access_log import AccessLog
from services.activities.core.sign_ups.store.agreements import Agreements
from services.activities.core.sign_ups.store.families import Families
from services.activities.core.sign_ups.store.organiser_queries import OrganiserQueries
from services.activities.core.sign_ups.store.propagation import SignUpSync
from services.activities.core.sign_ups.store.reminders import Reminders
from services.activities.core.sign_ups.store.rosters import Rosters
from services.activities.core.sign_ups.store.sign_ups import OwnSignUps, SignUps
from services.activities.core.voiding.store import Voiding
from services.activities.on_site.kiosks.store import KioskCodes, Kiosks
from services.activities.on_site.remembered_names.store import RememberedNames
from services.activities.past.back_entries.store import BATCHES, BackEntries
from services.activities.publicity.bulletins.store import Bulletins, BulletinSources
from services.activities.staffing.busy_days import store as busy_days
from services.activities.staffing.duties.store.duties import Duties, DutyEntries
from services.activities.staffing.duties.store.rotas import DutyRotas
from services.activities.staffing.invitations.store import Invitations
from services.activities.staffing.schedule.store import Schedule
from services.activities.store.format import FORMAT
from services.activities.store.inventory import INVENTORY
from services.activities.workspace.erasure.store import TypedTexts
from services.activities.workspace.office_fragments.store import Overview
from services.activities.workspace.plan_links.store import LinkQueries
from services.activities.workspace.turnout.store import Turnout
from shared.replicas import api_keys, left_off_names, powers, usage
from shared.replicas.counting_rules import CountingRulesReplica
from shared.replicas.identity_rule import IdentityRule
from shared.replicas.merges import Merges
from shared.replicas.office_calendar import Calendar
from shared.sole_decisions.staff import Staff
from shared.storage.batching import Batcher
from shared.storage.format import migrate
from shared.storage.kernel import DATA_REPLIES, IMPORTS_OUTBOX
from shared.storage.mongo import RETRY_TIMEOUT_SECONDS, Busy, Db, transaction
from shared.storage.saved_views import SavedViews
from shared.time.clock import Clock, system_clock

Result = TypeVar("Result")

_LOCK_COUNT = 64
# The collections whose documents hold events that are waiting to be published.
OUTBOXES = (
    sign_ups.COLLECTION,
    activities.COLLECTION,
    messages_store.COLLECTION,
    people.COLLECTION,
    api_keys.COLLECTION,
    access_log.COLLECTION,
    powers.COLLECTION,
    busy_days.COLLECTION,
    usage.COLLECTION,
    left_off_names.COLLECTION,
    BATCHES,
    DATA_REPLIES,
    IMPORTS_OUTBOX,
)


class Store:
    """The service's repositories and transactions. ``clock`` expires cached counts."""

    def __init__(self, database: Db, clock: Clock = system_clock) -> None:
        self.database = database
        self._locks = [Lock() for _ in range(_LOCK_COUNT)]
        self.batches = Batcher()
        self.activities = Activities(database)
        self.programme = Programme(database)
        self.series = SeriesQueries(database)
        self.plan_links = LinkQueries(database)
        self.places = Places(database)
        self.sign_ups = SignUps(database)
        self.merged_sign_ups = MergedSignUps(database)
        self.agreements = Agreements(database)
        self.families = Families(database)
        self.own_sign_ups = OwnSignUps(database)
        self.sign_up_sync = SignUpSync(database)
        self.attendance = Attendance(database, self.batches)
        self.arrivals = DoorArrivals(database)
        self.attempts = Attempts(database)
        self.credits = Credits(database)
        self.back_entries = BackEntries(database)
        self.staff = Staff(database)
        self.identity_rule = IdentityRule(database)
        self.rosters = Rosters(database, clock)
        self.schedule = Schedule(database)
        self.calendar = Calendar(database)
        self.duties = Duties(database)
        self.duty_entries = DutyEntries(database)
        self.duty_rotas = DutyRotas(database)
        self.left_off_names = PublishedLeftOffNames(database)
        self.mentions = Mentions(database)
        self.typed_texts = TypedTexts(database)
        self.access_log = AccessLog(database)
        self.overview = Overview(database)
        self.roster_views = SavedViews(database, "roster_views", "roster view")
        self.on_site = OnSite(database, clock)
        self.kiosks = Kiosks(database)
        self.kiosk_codes = KioskCodes(database)
        self.people = People(database)
        self.remembered_names = RememberedNames(database)
        self.generations = Generations(database)
        self.learners = Learners(database)
        self.replicas = Replicas(database)
        self.merges = Merges(database, INVENTORY)
        self.organiser_queries = OrganiserQueries(database, clock)
        self.invitations = Invitations(database)
        self.messages = Messages(database)
        self.reminders = Reminders(database)
        self.photos = Photos(database)
        self.endings = Endings(database)
        self.counting_rules = CountingRulesReplica(database)
        self.turnout = Turnout(database)
        self.voiding = Voiding(database)
        self.news = News(database)
        self.bulletins = Bulletins(database)
        self.bulletin_sources = BulletinSources(database)

    def prepare(self) -> None:
        """Migrate the database to this release's schema. Idempotent."""
        migrate(self.database, FORMAT)

    def transaction(
        self, work: Callable[[ClientSession], Result], *, lock_key: str | None = None
    ) -> Result:
        """Run ``work`` atomically; see shared.storage.mongo.transaction.

        Transactions with the same ``lock_key`` are serialised within this process, because on a
        contended counter queueing is faster than retrying conflicts. Raises Busy.
        """
        if lock_key is None:
            return transaction(self.database, work)
        # Keys share a fixed pool of locks, so two unrelated keys may wait for each other.
        lock = self._locks[crc32(lock_key.encode()) % len(self._locks)]
        if not lock.acquire(timeout=RETRY_TIMEOUT_SECONDS):
            raise Busy(seconds=2)
        try:
            return transaction(self.database, work)
        finally:
            lock.release()
