"""Answer an import as a user who agrees with its proposed readings and its matches by name."""

from collections.abc import Callable

from shared.imports.choices import Choices
from shared.imports.mapping import add_choices
from shared.imports.namesakes import CONFIRM_ALL

_MAX_ROUNDS = 4


def list_likely(job: dict) -> list[dict]:
    """List the job's proposals, and the questions that only confirm one volunteer by her name."""
    return [
        question
        for question in job.get("questions", ())
        if question.get("is_proposal") or question.get("group") == [*CONFIRM_ALL]
    ]


def agree_with(job: dict) -> Choices:
    """Return the first option of each likely reading."""
    return Choices.combine(Choices.from_json(q["options"][0]["choices"]) for q in list_likely(job))


def import_agreeing(send: Callable[[bytes | None], dict], mapping: bytes | None = None) -> dict:
    """Upload until no likely reading is open. ``send`` takes a mapping and returns the job."""
    for _ in range(_MAX_ROUNDS):
        job = send(mapping)
        if not list_likely(job):
            return job
        mapping = add_choices(mapping, agree_with(job))
    raise AssertionError(f"The questions do not end: {job['questions']}")
