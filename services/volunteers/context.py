"""The dependencies passed to this service's routes, pages, operations and views."""

from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.context import Context as ServiceContext

Context = ServiceContext[Store, VolunteerSettings]
