"""The tests. docs/develop/testing.md describes their tiers and helpers."""

from shared.moved import MOVED

# The earlier paths of three helpers, which scripts outside this repository still import.
for _name in ("contexts", "form_templates", "wechat"):
    MOVED[f"tests.{_name}"] = (f"tests.support.{_name}",)
