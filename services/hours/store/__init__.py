"""The ``Store``, which assembles the features' repositories, and the collections with an outbox."""

from collections.abc import Callable, Iterable
from datetime import date
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.hours.benefits.certificate_printing import store as printing_store
from services.hours.benefits.certificates.store import certificates
from services.hours.benefits.certificates.store.certificates import Certificates
from services.hours.benefits.recognition.store import EVALUATIONS, HONOURS, Records
from services.hours.benefits.rewards.store import RESERVATIONS, Offers, Reservations
from services.hours.core.access import store as access_store
from services.hours.core.crediting.store import Traces
from services.hours.core.held_hours.store import (
    OwnApprovalFindings,
    PublishedIdentityRule,
    Unidentified,
)
from services.hours.core.ledger.store import journals
from services.hours.core.ledger.store.accounts import Accounts
from services.hours.core.ledger.store.approvals import Approvals
from services.hours.core.ledger.store.chains import RECORD, TIME_CREDITS, Chain
from services.hours.core.ledger.store.homes import Homes
from services.hours.core.ledger.store.imported import ImportedJournals
from services.hours.core.ledger.store.journals import Journals
from services.hours.core.ledger.store.services import ServiceQueries
from services.hours.core.ledger.store.star_applications import STAR_APPLICATIONS, StarApplications
from services.hours.core.ledger.store.totals import VolunteerTotals
from services.hours.core.replicas.store.memberships import Memberships
from services.hours.core.replicas.store.replicas import TRAININGS, Replicas
from services.hours.core.rules.domain.values import Rules
from services.hours.core.rules.store import RuleRows
from services.hours.core.time_credits import store as time_credits_store
from services.hours.core.time_credits.store import TimeCreditJournals, Wallets
from services.hours.oversight.anomalies.store import DetectorQueries, Findings
from services.hours.oversight.corrections.store.batches import BATCHES, Batches
from services.hours.oversight.corrections.store.proofs import Proofs
from services.hours.oversight.corrections.store.submissions import (
    BACK_ENTRIES,
    CORRECTIONS,
    Submissions,
)
from services.hours.oversight.deadlines import store as deadlines_store
from services.hours.oversight.deadlines.store import PendingTasks
from services.hours.oversight.ledger_audit.store.keys import Keys
from services.hours.oversight.ledger_audit.store.seals import Seals
from services.hours.oversight.organisation_transfers import store as transfers_store
from services.hours.oversight.organisation_transfers.store import CustodyChanges
from services.hours.oversight.public_notices import store as notices_store
from services.hours.oversight.public_notices.store import Notices, Objections, UnopenedNotices
from services.hours.oversight.rule_simulations.store import RecountQueries, Trials
from services.hours.oversight.working_days.store import Calendar
from services.hours.reporting.handovers.store import Handovers, Templates
from services.hours.reporting.person_totals.store import PersonTotals
from services.hours.reporting.reports.store import People
from services.hours.reporting.statistics.store.counts import LedgerCounts
from services.hours.reporting.statistics.store.public import Figures
from services.hours.store.format import FORMAT
from services.hours.store.inventory import INVENTORY
from services.hours.workspace.health import store as health_store
from shared.people.replica_censor import build_replica_filter
from shared.people.text_filter import TextFilter
from shared.replicas import api_keys, counting_rules, identity_rule, usage
from shared.replicas.left_off_names import LeftOffNames
from shared.replicas.merges import Merges
from shared.replicas.office_calendar import PUBLISHED
from shared.settings import Keys as MasterKeys
from shared.sole_decisions.staff import Staff
from shared.storage.format import migrate
from shared.storage.kernel import DATA_REPLIES, IMPORTS_OUTBOX
from shared.storage.mongo import Db, transaction
from shared.storage.outbox import OutboxEntry

Result = TypeVar("Result")

OUTBOXES = (
    journals.COLLECTION,
    time_credits_store.JOURNALS,
    deadlines_store.COLLECTION,
    PUBLISHED,
    counting_rules.COLLECTION,
    identity_rule.COLLECTION,
    usage.COLLECTION,
    BACK_ENTRIES,
    BATCHES,
    CORRECTIONS,
    RESERVATIONS,
    HONOURS,
    TRAININGS,
    STAR_APPLICATIONS,
    transfers_store.COLLECTION,
    notices_store.OBJECTIONS,
    time_credits_store.FREEZES,
    certificates.CERTIFICATES,
    printing_store.COLLECTION,
    access_store.READS,
    health_store.COLLECTION,
    api_keys.COLLECTION,
    DATA_REPLIES,
    IMPORTS_OUTBOX,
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
        record = Chain(RECORD, partition)
        time_credits = Chain(TIME_CREDITS, partition)
        self.database = database
        self.corrections = Submissions(database, CORRECTIONS)
        self.journals = Journals(database, record, after_removal=self.corrections.withdraw_overtime)
        self.imported = ImportedJournals(database)
        self.accounts = Accounts(database, record)
        self.time_credit_journals = TimeCreditJournals(database, time_credits)
        self.wallets = Wallets(database, time_credits)
        self.seals = Seals(database)
        self.replicas = Replicas(database)
        self.staff = Staff(database)
        self.merges = Merges(database, INVENTORY)
        self.rules = RuleRows(database, rules or Rules())
        self.approvals = Approvals(database)
        self.recounts = RecountQueries(database)
        self.volunteer_totals = VolunteerTotals(database)
        self.figures = Figures(database)
        self.trials = Trials(database)
        self.keys = Keys(database, master or {})
        self.certificates = Certificates(database)
        self.prints = printing_store.Prints(database)
        self.star_applications = StarApplications(database)
        self.custody = CustodyChanges(database)
        self.objections = Objections(database)
        self.calendar = Calendar(database)
        self.notices = Notices(database)
        self.unopened_notices = UnopenedNotices(self.notices, self.rules, self.calendar)
        self.findings = Findings(database)
        self.own_approvals = OwnApprovalFindings(database)
        self.detector_queries = DetectorQueries(database)
        self.traces = Traces(database)
        self.held_attendances = Unidentified(database)
        self.left_off_names = LeftOffNames(database)
        self.identity_rule = PublishedIdentityRule(database)
        self.attempts = access_store.Attempts(database)
        self.reads = access_store.Reads(database)
        self.pending_tasks = PendingTasks(database)
        self.back_entries = Submissions(database, BACK_ENTRIES)
        self.batches = Batches(database)
        self.proofs = Proofs(database, master or {})
        self.offers = Offers(database)
        self.reservations = Reservations(database)
        self.honours = Records(database, HONOURS)
        self.trainings = Records(database, TRAININGS)
        self.evaluations = Records(database, EVALUATIONS)
        self.services = ServiceQueries(database)
        self.memberships = Memberships(database)
        self.homes = Homes(database)
        self.counts = LedgerCounts(database)
        self.person_totals = PersonTotals(database)
        self.people = People(database)
        self.handover_templates = Templates(database)
        self.handovers = Handovers(database)

    def reply_once(self, request_id: str, reply: OutboxEntry) -> None:
        """Publish the reply to another service's request, unless it already has one."""
        change = {"$setOnInsert": {"outbox": [reply]}}
        self.database[DATA_REPLIES].update_one({"_id": request_id}, change, upsert=True)

    def build_filter(self, texts: Iterable[str], office_ids: set[str], today: date) -> TextFilter:
        """Return a filter for the left-off names and the known minors in these offices' texts."""
        return build_replica_filter(
            list(texts),
            self.replicas,
            self.left_off_names.load(),
            database=self.database,
            office_ids=office_ids,
            has_served=lambda volunteer_id: bool(self.accounts.find_for_volunteer(volunteer_id)),
            today=today,
        )

    def prepare(self) -> None:
        """Migrate the database to this release's format. Safe to rerun."""
        migrate(self.database, FORMAT)

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result:
        """Run ``work`` atomically; see shared.storage.mongo.transaction.

        If two transactions write the same journal or account, the later one gets a write conflict
        and is retried.
        """
        return transaction(self.database, work)
