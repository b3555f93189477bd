"""All requests share the components' macros, so a component must hold nothing of one request."""

import pytest
from jinja2 import Environment, meta, nodes

from shared.pages.registration import _HERE, _TEMPLATE_HELPERS
from shared.pages.rendering import template_helpers

COMPONENTS = [_HERE / "templates/parts.html", *sorted(_HERE.glob("templates/components/*"))]


@pytest.mark.parametrize("path", COMPONENTS, ids=lambda path: path.name)
def test_a_component_uses_only_helpers_and_only_inside_macros(path):
    tree = Environment(autoescape=True).parse(path.read_text(encoding="utf-8"))
    helpers = {*template_helpers("zh"), *_TEMPLATE_HELPERS, "request"}
    assigned = {name.name for name in tree.find_all(nodes.Name) if name.ctx == "store"}
    assert meta.find_undeclared_variables(tree) <= helpers | assigned
    for node in (node for node in tree.body if not isinstance(node, nodes.Macro)):
        assert not node.find(nodes.Call)
        assert helpers.isdisjoint(name.name for name in node.find_all(nodes.Name))
