"""The dependencies passed to this service's routes, pages, operations and views.

``Means`` is the shared container for a service's store, settings and clock.
"""

from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.context import Context as Means

Context = Means[Store, RegistersSettings]
