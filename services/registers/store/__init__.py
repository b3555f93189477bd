"""MongoDB access for the registers service, one module per group of collections.

``replicas`` holds copies of other services' data, ``lines`` the fact rows behind the statistics,
``cases`` office records such as projects, and ``moves`` finds the fact rows of moved organisations.
"""

from collections.abc import Callable
from typing import TypeVar

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.store.alert_deliveries import AlertDeliveries
from services.registers.casework.rights_desk.store.desks import Desks
from services.registers.casework.rights_desk.store.pauses import Pauses
from services.registers.casework.rights_desk.store.throttles import Throttles
from services.registers.core.case_forms.store import collections
from services.registers.core.case_forms.store.settings import Forms
from services.registers.core.figures.store.histories import Histories
from services.registers.core.figures.store.indicators import Indicators
from services.registers.core.figures.store.moves import Moves
from services.registers.core.figures.store.plan_links import PlanLinks
from services.registers.core.figures.store.register_sums import RegisterSums
from services.registers.core.figures.store.releases import Releases
from services.registers.core.figures.store.rows import Lines
from services.registers.core.figures.store.subjects import Activities, Honours
from services.registers.core.replicas.store import Replicas
from services.registers.planning.plans.store import PlanItems, Plans
from services.registers.records.awards.store import Awards
from services.registers.records.custom_registers.store.registers import CustomRegisters
from services.registers.records.projects.store import Projects
from services.registers.reporting.logbooks.store import Layouts
from services.registers.reporting.notices_and_returns.store import NOTICES, RETURNS, Returns
from services.registers.reporting.work_reports.store import Items, Reports
from services.registers.store.format import FORMAT
from services.registers.store.inventory import INVENTORY
from services.registers.workspace.case_catalogue import store as case_store
from services.registers.workspace.case_catalogue.store import Cases
from shared.office.overview.store import StoredSeries
from shared.replicas import powers, usage
from shared.replicas.left_off_names import LeftOffNames
from shared.replicas.merges import Merges
from shared.replicas.office_calendar import Calendar
from shared.security.keyring import KeyRing
from shared.settings import Keys
from shared.sole_decisions.staff import Staff
from shared.storage.data_keys import DataKeys
from shared.storage.format import migrate
from shared.storage.kernel import DATA_REPLIES, IMPORTS_OUTBOX
from shared.storage.mongo import Db, transaction

Result = TypeVar("Result")

OUTBOXES = (
    *case_store.OUTBOXES,
    "families",
    "gifts",
    "visits",
    collections.PAUSES,
    NOTICES,
    RETURNS,
    powers.COLLECTION,
    usage.COLLECTION,
    DATA_REPLIES,
    IMPORTS_OUTBOX,
)


class Store:
    """The service's database, by group of collections."""

    def __init__(self, database: Db, case_keys: Keys | None = None) -> None:
        self.database = database
        self.data_keys = DataKeys(database, KeyRing("CASE_KEYS", case_keys or {}))
        self.calendar = Calendar(database)
        self.replicas = Replicas(database)
        self.left_off_names = LeftOffNames(database)
        self.staff = Staff(database)
        self.merges = Merges(database, INVENTORY)
        self.alert_deliveries = AlertDeliveries(database)
        self.awards = Awards(database)
        self.cases = Cases(database)
        self.custom_registers = CustomRegisters(database)
        self.register_sums = RegisterSums(database)
        self.desks = Desks(database, self.replicas)
        self.pauses = Pauses(database)
        self.honours = Honours(database)
        self.layouts = Layouts(database)
        self.forms = Forms(database)
        self.activities = Activities(database)
        self.lines = Lines(database)
        self.indicators = Indicators(database)
        self.histories = Histories(database)
        self.series = StoredSeries(database)
        self.moves = Moves(database, self.replicas)
        self.throttles = Throttles(database)
        self.items = Items(database)
        self.releases = Releases(database)
        self.plans = Plans(database)
        self.plan_items = PlanItems(database)
        self.plan_links = PlanLinks(database)
        self.projects = Projects(database)
        self.reports = Reports(database)
        self.returns = Returns(database)

    def prepare(self) -> None:
        """Migrate the database to the current format. Idempotent."""
        migrate(self.database, FORMAT)

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result:
        """Run ``work`` in a transaction; see shared.storage.mongo.transaction."""
        return transaction(self.database, work)
