"""HTML pages of the hours service. Each module validates forms and calls operations or views."""

from services.hours.context import Context
from services.hours.pages import (
    account,
    certificates_mine,
    check_certificate,
    corrections,
    health,
    honours,
    long_days,
    notice,
    office,
    pass_book,
    public,
    shop,
    transfer,
    wallet,
)
from services.hours.pages.office.desk import Desk
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Return all page blueprints of this service."""
    return [
        check_certificate.pages(context),
        pass_book.pages(context),
        corrections.pages(context),
        wallet.pages(context),
        shop.pages(context),
        notice.pages(context),
        certificates_mine.pages(context),
        honours.stars(context),
        honours.honours(context),
        transfer.pages(context),
        public.pages(context),
        long_days.pages(context.store),
        account.pages(context),
        *health.routes(context.store),
        *office.routes(
            Desk(context.store, context.clock, context.settings, context.zone, context.url)
        ),
    ]
