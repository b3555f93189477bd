"""Run the anomaly detectors now. Needs the environment variables of the hours service."""

from zoneinfo import ZoneInfo

from services.hours import settings as own_settings
from services.hours.anomalies.operations import detect, request_scan
from services.hours.store import Store
from shared.settings import read
from shared.storage.mongo import connect
from shared.time.clock import create_clock
from tests.contexts import context_of

general, own = read("hours"), own_settings.read()
clock = create_clock(general)
store = Store(connect(general), own.master_keys, partition="look", rules=own.rules)
request_scan(context=context_of(store, clock))
detect(
    context=context_of(store=store, zone=ZoneInfo(general.timezone), clock=clock),
    limits=own.limits,
)
