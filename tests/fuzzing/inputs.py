"""Generate an operation's requests, once for all operations that take the same input.

Generating a request costs twice as much as answering it, and many operations take the same input:
only an id, say, or the reason that every case type asks for.
"""

import json
from copy import deepcopy
from typing import Any

import hypothesis
from hypothesis import HealthCheck, Phase
from schemathesis import Case, GenerationMode

_PARTS = ("path_parameters", "headers", "cookies", "query", "body", "media_type")


class Inputs:
    """The requests for the operations of one OpenAPI document."""

    def __init__(self, document: dict[str, Any], seed: int, examples: int) -> None:
        self._document = document
        self._seed = seed
        self._examples = examples
        self._generated: dict[str, list[Case]] = {}

    def cases(self, operation: Any) -> list[Case]:
        """Return requests that follow the reference, then half as many that violate it."""
        key = self._describe_input(operation)
        if key not in self._generated:
            self._generated[key] = self._generate(operation)
        return [
            operation.Case(**{part: _copy(getattr(case, part)) for part in _PARTS})
            for case in self._generated[key]
        ]

    def _describe_input(self, operation: Any) -> str:
        path = self._document["paths"][operation.path]
        definition = path[operation.method]
        parts = [
            path.get("parameters"),
            definition.get("parameters"),
            definition.get("requestBody"),
        ]
        return json.dumps(self._inline(parts, ()), sort_keys=True, default=str)

    def _inline(self, value: Any, outer_references: tuple[str, ...]) -> Any:
        """Replace references by their targets, because equal schemas may have different names."""
        if isinstance(value, list):
            return [self._inline(item, outer_references) for item in value]
        if not isinstance(value, dict):
            return value
        inlined = {name: self._inline(item, outer_references) for name, item in value.items()}
        reference = value.get("$ref")
        if isinstance(reference, str) and reference not in outer_references:
            target = self._document
            for name in reference.removeprefix("#/").split("/"):
                target = target[name]
            inlined["$ref"] = self._inline(target, (*outer_references, reference))
        if isinstance(value.get("description"), str):  # not a field that is called "description"
            del inlined["description"]
        return inlined

    def _generate(self, operation: Any) -> list[Case]:
        cases: list[Case] = []
        counts = {GenerationMode.POSITIVE: self._examples}
        if operation.query or operation.body:
            counts[GenerationMode.NEGATIVE] = self._examples // 2
        for mode, count in counts.items():

            @hypothesis.seed(f"{self._seed} {operation.label}")
            @hypothesis.settings(
                max_examples=count,
                phases=[Phase.generate],
                database=None,
                deadline=None,
                suppress_health_check=list(HealthCheck),
            )
            @hypothesis.given(operation.as_strategy(mode))
            def collect(case: Case) -> None:
                cases.append(case)

            collect()
        return cases


def _copy(value: Any) -> Any:
    """Copy what the fuzzer may change. Schemathesis knows "no body" by the object's identity."""
    return deepcopy(value) if isinstance(value, dict | list) else value
