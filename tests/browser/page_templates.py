"""Find the templates from which a service renders its pages, by rendering them."""

import json
import os
import sys
from collections.abc import Mapping, Sequence
from typing import Any

from flask import template_rendered
from jinja2 import Template

from tests.browser.page_urls import PageUrl
from tests.browser.routes import create_app
from tests.browser.sample_office import SampleOffice


def templates_of(
    office: SampleOffice, service: str, pages: Sequence[PageUrl]
) -> dict[str, list[str]]:
    """Return the template files by page path. A page that redirects has none."""
    output = office.live_system.stack.run_module(
        service,
        "tests.browser.page_templates",
        SERVICE=service,
        PAGES=json.dumps({page.path: page.who for page in pages}),
        TOKENS=json.dumps({who: person.token for who, person in office.people.items()}),
    )
    templates: dict[str, list[str]] = json.loads(output.splitlines()[-1])  # after the log
    return templates


def _render(
    service: str, pages: Mapping[str, str], tokens: Mapping[str, str]
) -> dict[str, list[str]]:
    app = create_app(service)
    client, files, templates = app.test_client(use_cookies=False), set(), {}

    def record(_app: object, template: Template, **_: Any) -> None:
        files.add(template.filename)

    with template_rendered.connected_to(record, app):
        for path, who in pages.items():
            files.clear()
            response = client.get(path, headers={"Cookie": f"session={tokens[who]}"} if who else {})
            templates[path] = sorted(files) if response.status_code == 200 else []
    return templates


if __name__ == "__main__":
    arguments = (json.loads(os.environ[name]) for name in ("PAGES", "TOKENS"))
    sys.stdout.write(f"\n{json.dumps(_render(os.environ['SERVICE'], *arguments))}\n")
