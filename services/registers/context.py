"""The dependencies passed to this service's routes, pages, operations and views."""

from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.context import Context as ServiceContext

Context = ServiceContext[Store, RegistersSettings]
