"""Print the list of events, a page that only the manual's site has."""

import inspect
from collections.abc import Iterator

from deploy.documents.json_schema import JsonSchema, schema_of
from shared.contracts import envelope
from shared.contracts.catalogue import CONTRACTS, SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import Contract

_NO_CONSUMER = "none; stored in the history"
_INTRODUCTION = """\
# Events

The events that the services publish. This page is generated from `shared/contracts/`, as is an
AsyncAPI 3.0 document: [asyncapi.json](asyncapi.json).

The exchange is `<publisher>.events` (topic) and the routing key is the event type. Each handler has
a queue with the same name; events it cannot process go to `<handler>.dead`. Fields may be added at
any time, so consumers must ignore unknown ones. Changing or removing a field requires a new
version, which consumers must support before it is published.
"""


def events_page() -> str:
    """Render the page as Markdown."""
    return "\n".join([_INTRODUCTION, _envelope(), _types(), *_events()])


def _sorted_contracts() -> Iterator[Contract]:
    """Yield the contracts by publishing service, then in source order."""
    for service in SERVICES:
        contracts = [
            contract for contract in CONTRACTS.values() if contract.type.startswith(service + ".")
        ]
        yield from sorted(contracts, key=_source_position)


def _source_position(contract: Contract) -> tuple[str, int]:
    kind = type(contract)
    return kind.__module__, inspect.getsourcelines(kind)[1]


def _consumers(name: str) -> list[str]:
    return [
        handler
        for handler, kinds in SUBSCRIPTIONS.items()
        if any(contract.type == name for contract in kinds)
    ]


def _envelope() -> str:
    lines = inspect.getdoc(envelope) or ""
    fields = inspect.getsource(envelope.Event)
    return f"## The envelope\n\n{lines}\n\n```python\n{fields}```\n"


def _types() -> str:
    lines = ["## Events and their consumers", "", "| type | version | consumers |", "|---|---|---|"]
    for contract in _sorted_contracts():
        link = f"[`{contract.type}`](#{_anchor(contract.type)})"
        consumers = ", ".join(f"`{name}`" for name in _consumers(contract.type))
        lines.append(f"| {link} | {contract.version} | {consumers or _NO_CONSUMER} |")
    return "\n".join([*lines, ""])


def _anchor(name: str) -> str:
    """Return GitHub's anchor for a heading, which omits dots."""
    return name.replace(".", "")


def _events() -> Iterator[str]:
    """Yield a section per event, preceded once by a section for any shared base class."""
    documented: set[type] = {Contract}
    for contract in _sorted_contracts():
        family = type(contract).__mro__[1]
        if family not in documented:
            documented.add(family)
            yield _section(family.__name__, family(), Contract)
        yield _section(contract.type, contract, family)


def _section(heading: str, contract: Contract, family: type[Contract]) -> str:
    """Render a contract, leaving out the fields inherited from ``family``."""
    lines = [f"## {heading}", ""]
    if docstring := type(contract).__doc__:
        lines += [inspect.cleandoc(docstring), ""]
    inherited = schema_of(family())["properties"]
    if inherited:
        lines += [f"It has the fields of [{family.__name__}](#{family.__name__.lower()}).", ""]
    fields = schema_of(contract)["properties"]
    own = {name: field for name, field in fields.items() if inherited.get(name) != field}
    if own:
        lines += ["| field | type | notes |", "|---|---|---|", *_rows({"properties": own}, ""), ""]
    return "\n".join(lines)


def _rows(schema: JsonSchema, within: str) -> Iterator[str]:
    for name, field in schema["properties"].items():
        yield f"| `{within}{name}` | {_type_name(field)} | {_notes(field)} |"
        inner = field.get("items", field)
        if "properties" in inner:
            separator = "[]." if "items" in field else "."
            yield from _rows(inner, f"{within}{name}{separator}")


def _type_name(field: JsonSchema) -> str:
    kinds = field["type"] if isinstance(field["type"], list) else [field["type"]]
    names = [_describe_type(kind, field) for kind in kinds]
    return " or ".join(names)


def _describe_type(kind: str, field: JsonSchema) -> str:
    if kind == "array":
        return f"list of {_type_name(field['items'])}"
    if field.get("format") == "date-time" and kind == "string":
        return "timestamp"
    return kind


def _notes(field: JsonSchema) -> str:
    notes = [field["description"].rstrip(".")] if "description" in field else []
    if "enum" in field:
        notes.append("one of " + ", ".join(f"`{value}`" for value in field["enum"] if value))
    return "; ".join(notes)


if __name__ == "__main__":
    print(events_page())
