"""The context type (store, settings, clock) passed to routes, pages, operations and views."""

from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.context import Context as ServiceContext

Context = ServiceContext[Store, HoursSettings]
