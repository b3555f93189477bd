"""The dependencies passed to this service's routes, pages, operations and views."""

from services.activities.settings import ActivitySettings
from services.activities.store import Store
from shared.context import Context as ServiceContext

Context = ServiceContext[Store, ActivitySettings]
