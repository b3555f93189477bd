"""Event consumers of the volunteers service.

They create profiles for people whom an organiser entered by name, log who viewed or looked up a
volunteer, and replicate credits, stars, course passes, powers, busy days, the email and SMS
settings, and the list of names that are left off shared lists.

Each group lists its own handlers.
"""

from functools import partial

from services.volunteers.context import Context
from services.volunteers.core import consumers as core
from services.volunteers.imports.import_export.operations.jobs import open_own_importer
from services.volunteers.membership import consumers as membership
from services.volunteers.staff import consumers as staff
from services.volunteers.store import OUTBOXES
from services.volunteers.store.inventory import INVENTORY
from shared.messaging.batch import Handler
from shared.privacy.erasure import ServiceData


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the event handlers by catalogue name.

    They are idempotent by volunteer ID or revision, so no inbox is needed.
    """
    opener = partial(open_own_importer, context=context)
    database = context.store.database
    data = ServiceData("volunteers", database, INVENTORY, OUTBOXES, amqp_uri, open_importer=opener)
    return {
        **core.handlers(context),
        **staff.handlers(context),
        **membership.handlers(context, data),
    }
