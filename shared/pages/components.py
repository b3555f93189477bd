"""Build the components' macros once per language, instead of at each import of each page."""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from flask import request
from jinja2.environment import Template, TemplateModule

from shared.pages.rendering import template_helpers


def is_component(template: Template) -> bool:
    return (template.name or "").startswith(("components/", "parts.html"))


class PageTemplate(Template):
    """A template whose macros all requests share, if it is a component.

    A component sees only ``template_helpers`` and ``request``, and may use them only inside its
    macros. A page that replaces a helper gets macros of its own.
    """

    @cached_property
    def _by_language(self) -> dict[str, TemplateModule]:
        return {}

    def make_module(
        self,
        vars: dict[str, Any] | None = None,  # noqa: A002 - Jinja's name
        shared: bool = False,
        locals: Mapping[str, Any] | None = None,  # noqa: A002
    ) -> TemplateModule:
        given = {**(vars or {}), **(locals or {})} if is_component(self) else {}
        language = given.get("language", "")
        helpers = template_helpers(language) if language in ("zh", "en") else {}
        if not helpers or any(given.get(name) != value for name, value in helpers.items()):
            return super().make_module(vars, shared, locals)
        if language not in self._by_language:
            self._by_language[language] = super().make_module({**helpers, "request": request})
        return self._by_language[language]
