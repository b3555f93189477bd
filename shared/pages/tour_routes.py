"""The blueprint for the guided tour's own routes, which a real installation does not have."""

from typing import Any

from flask.sansio.app import App

from shared.pages.routes import Pages
from shared.pages.tour import is_tour_configured, require_tour


class TourPages(Pages):
    """Pages that only an example registers, and that answer 404 unless the visitor has the tour."""

    def __init__(self, name: str, import_name: str, url_prefix: str | None = None) -> None:
        super().__init__(name, import_name, url_prefix)
        self.before_request(_require_tour)

    def register(self, app: App, options: dict[str, Any]) -> None:
        if is_tour_configured(app):
            super().register(app, options)


def _require_tour() -> None:
    require_tour()
