"""How the messages of volunteers go, in words an office understands."""

from services.volunteers.store import Store
from shared.pages import Both, Pages
from shared.watch.pages import pages as health_pages

_WORK = {
    "volunteers.register_entered": Both("登记现场录入的人", "Registering people entered by name"),
    "volunteers.log_hours_read": Both("记录时长查阅日志", "Logging who viewed hours"),
    "volunteers.keep_sending": Both("更新邮件与短信设置", "Keeping up with e-mail and SMS"),
}


def pages(store: Store) -> Pages:
    """See shared.watch.pages."""
    return health_pages("volunteers", Both("志愿者", "Volunteers"), _WORK, store.database)
