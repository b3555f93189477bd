"""Run the anomaly detectors now. Needs the environment variables of the hours service."""

from zoneinfo import ZoneInfo

from services.hours import settings as own_settings
from services.hours.oversight.anomalies.operations import detect, request_scan
from services.hours.store import Store
from shared.settings import read
from shared.storage.mongo import connect
from shared.time.clock import create_clock
from tests.support.contexts import make_context

general, own = read("hours"), own_settings.read()
clock = create_clock(general)
store = Store(connect(general), own.master_keys, partition="look", rules=own.rules)
request_scan(context=make_context(store, clock))
detect(
    context=make_context(store=store, zone=ZoneInfo(general.timezone), clock=clock),
    limits=own.limits,
)
