"""The dependencies passed to this service's routes, pages, operations and views."""

from services.notifications.settings import NotificationSettings
from services.notifications.store import Store
from shared.context import Context as ServiceContext

Context = ServiceContext[Store, NotificationSettings]
