"""The dependencies passed to this service's routes, pages, operations and views.

``Means`` is the shared container for a service's store, settings and clock.
"""

from services.notifications.settings import NotificationSettings
from services.notifications.store import Store
from shared.context import Context as Means

Context = Means[Store, NotificationSettings]
