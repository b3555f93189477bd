"""Event consumers of the volunteers service.

They create profiles for people whom an organiser entered by name, log who viewed or looked up a
volunteer, and replicate credits, stars, course passes, powers, busy days, the email and SMS
settings, and the list of names that are left off shared lists.

Each group lists its own handlers.
"""

from services.volunteers.context import Context
from services.volunteers.core import consumers as core
from services.volunteers.membership import consumers as membership
from services.volunteers.staff import consumers as staff
from shared.messaging.batch import Handler


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the event handlers by catalogue name.

    They are idempotent by volunteer ID or revision, so no inbox is needed.
    """
    return {
        **core.handlers(context),
        **staff.handlers(context),
        **membership.handlers(context, amqp_uri),
    }
