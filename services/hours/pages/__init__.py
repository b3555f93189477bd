"""HTML pages of the hours service. Each module validates forms and calls operations or views."""

from services.hours.context import Context
from services.hours.pages import (
    account,
    check_certificate,
    clock,
    corrections,
    health,
    honours,
    long_days,
    moving,
    my_certificates,
    my_hours,
    notice,
    office,
    public,
    shop,
    transfer,
    wallet,
)
from services.hours.pages.office.common import OfficeContext
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Return all page blueprints of this service."""
    return [
        check_certificate.pages(context),
        my_hours.pages(context),
        corrections.pages(context),
        wallet.pages(context),
        shop.pages(context),
        notice.pages(context),
        my_certificates.pages(context),
        honours.star_pages(context),
        honours.honour_pages(context),
        transfer.pages(context),
        public.pages(context),
        long_days.pages(context.store),
        *moving.blueprints(context),
        account.pages(context),
        *health.routes(context.store),
        clock.routes(context),
        *office.routes(
            OfficeContext(context.store, context.clock, context.settings, context.zone, context.url)
        ),
    ]
