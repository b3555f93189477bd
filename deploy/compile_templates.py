"""Fill the template cache of an installation whose processes cannot write to it."""

from pathlib import Path

from flask import Flask

from shared.contracts.catalogue import SERVICES
from shared.office.routes import shared_blueprints
from shared.pages import register_pages
from shared.pages.warm_up import load_first_templates

_SERVICES_FOLDER = Path(__file__).parents[1] / "services"


def main() -> None:
    for service in SERVICES:
        app = Flask(service)
        register_pages(app, shared_blueprints(), service=service, folder=_SERVICES_FOLDER / service)
        load_first_templates(app)


if __name__ == "__main__":
    main()
