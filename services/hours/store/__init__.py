"""MongoDB access for the hours service, with one module per group of collections."""

from collections.abc import Callable
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.hours.domain.rules import Rules
from services.hours.store import (
    access_log,
    custody,
    freezes,
    journals,
    objections,
    star_applications,
)
from services.hours.store.accounts import Accounts
from services.hours.store.amendments.proofs import Proofs
from services.hours.store.amendments.submissions import BACK_ENTRIES, CORRECTIONS, Submissions
from services.hours.store.certificates import Certificates, issued
from services.hours.store.certificates.keys import Keys
from services.hours.store.custody import CustodyChanges
from services.hours.store.figures import Figures
from services.hours.store.findings.credits import DetectorQueries
from services.hours.store.findings.rows import Findings
from services.hours.store.findings.traces import Traces
from services.hours.store.format import FORMAT
from services.hours.store.imported import ImportedJournals
from services.hours.store.inventory import INVENTORY
from services.hours.store.journals import Journals
from services.hours.store.ledger import currency_journals
from services.hours.store.ledger.chains import CURRENCY, RECORD, Chain
from services.hours.store.ledger.currency_journals import CurrencyJournals
from services.hours.store.ledger.seals import Seals
from services.hours.store.ledger.wallets import Wallets
from services.hours.store.notice import pending_tasks
from services.hours.store.notice.batches import Notices
from services.hours.store.notice.calendar import Calendar
from services.hours.store.notice.pending_tasks import PendingTasks
from services.hours.store.objections import Objections
from services.hours.store.replicas import TRAININGS, Replicas
from services.hours.store.rewards.credits import ServiceQueries
from services.hours.store.rewards.memberships import Memberships
from services.hours.store.rewards.people import People
from services.hours.store.rewards.records import EVALUATIONS, HONOURS, Records
from services.hours.store.rewards.shop import RESERVATIONS, Offers, Reservations
from services.hours.store.rules.approvals import Approvals
from services.hours.store.rules.recount_queries import RecountQueries
from services.hours.store.rules.rows import RuleRows
from services.hours.store.rules.trials import Trials
from services.hours.store.star_applications import StarApplications
from services.hours.store.unidentified import Unidentified
from services.hours.store.volunteer_totals import VolunteerTotals
from shared.merges import Merges
from shared.office_calendar import PUBLISHED
from shared.settings import Keys as MasterKeys
from shared.storage.format import migrate
from shared.storage.kernel import DATA_REPLIES
from shared.storage.mongo import Db, transaction
from shared.storage.outbox import OutboxEntry

Result = TypeVar("Result")

OUTBOXES = (
    journals.COLLECTION,
    currency_journals.COLLECTION,
    pending_tasks.COLLECTION,
    PUBLISHED,
    BACK_ENTRIES,
    CORRECTIONS,
    RESERVATIONS,
    HONOURS,
    TRAININGS,
    star_applications.COLLECTION,
    custody.COLLECTION,
    objections.COLLECTION,
    freezes.COLLECTION,
    issued.COLLECTION,
    access_log.COLLECTION,
    clock_confirmations.COLLECTION,
    DATA_REPLIES,
)


class Store:
    """The service's repositories.

    ``master`` holds the encryption keys, ``partition`` selects the hash chains this process writes
    to, and ``rules`` are the defaults for organisations that have set none.
    """

    def __init__(
        self,
        database: Db,
        master: MasterKeys | None = None,
        *,
        partition: str = "0",
        rules: Rules | None = None,
    ) -> None:
        record, time_credits = Chain(RECORD, partition), Chain(CURRENCY, partition)
        self.database = database
        self.journals = Journals(database, record)
        self.imported = ImportedJournals(database)
        self.accounts = Accounts(database, record)
        self.time_credit_journals = CurrencyJournals(database, time_credits)
        self.wallets = Wallets(database, time_credits)
        self.seals = Seals(database)
        self.copies = Replicas(database)
        self.merges = Merges(database, INVENTORY)
        self.rules = RuleRows(database, rules or Rules())
        self.approvals = Approvals(database)
        self.recounts = RecountQueries(database)
        self.volunteer_totals = VolunteerTotals(database)
        self.figures = Figures(database)
        self.trials = Trials(database)
        self.keys = Keys(database, master or {})
        self.certificates = Certificates(database)
        self.star_applications = StarApplications(database)
        self.custody = CustodyChanges(database)
        self.objections = Objections(database)
        self.calendar = Calendar(database)
        self.notices = Notices(database)
        self.findings = Findings(database)
        self.detector_queries = DetectorQueries(database)
        self.traces = Traces(database)
        self.unidentified = Unidentified(database)
        self.reads = access_log.Reads(database)
        self.pending_tasks = PendingTasks(database)
        self.back_entries = Submissions(database, BACK_ENTRIES)
        self.corrections = Submissions(database, CORRECTIONS)
        self.proofs = Proofs(database, master or {})
        self.offers = Offers(database)
        self.reservations = Reservations(database)
        self.honours = Records(database, HONOURS)
        self.trainings = Records(database, TRAININGS)
        self.evaluations = Records(database, EVALUATIONS)
        self.services = ServiceQueries(database)
        self.memberships = Memberships(database)
        self.people = People(database)

    def reply_once(self, request_id: str, reply: OutboxEntry) -> None:
        """Publish the reply to another service's request, unless it already has one."""
        change = {"$setOnInsert": {"outbox": [reply]}}
        self.database[DATA_REPLIES].update_one({"_id": request_id}, change, upsert=True)

    def prepare(self) -> None:
        """Migrate the database to this release's format. Safe to rerun."""
        migrate(self.database, FORMAT)

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result:
        """Run ``work`` atomically; see shared.storage.mongo.transaction.

        If two transactions write the same journal or account, the later one gets a write conflict
        and is retried.
        """
        return transaction(self.database, work)
