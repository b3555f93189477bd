"""The page blueprints that every service registers."""

from flask import Blueprint


def shared_blueprints() -> list[Blueprint]:
    """Return the blueprints. ``templates/today/page.html`` is named ``today/page.html``."""
    return [
        Blueprint("office_templates", __name__, template_folder="templates"),
    ]
