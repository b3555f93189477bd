"""Print an import's open questions, or ask them on a terminal.

Each question here is the JSON of a ``shared.imports.questions.Question``, with its text under "zh"
and "en". Answers are returned as ``Choices``, which go into the mapping file.
"""

import json
import sys
from collections.abc import Mapping, Sequence
from typing import Any

import click

from shared.imports.choices import Choices

Questions = Sequence[Mapping[str, Any]]
_MAX_SHOWN = 20


class QuestionsOpen(click.ClickException):
    """Raised when a file is refused until its questions are answered."""

    def __init__(self, message: str, questions: Questions) -> None:
        super().__init__(message)
        self.questions = questions


def is_interactive() -> bool:
    return sys.stdin.isatty() and sys.stdout.isatty()


def print_questions(questions: Questions, language: str) -> None:
    """Print each question with the part of a mapping file that gives each answer."""
    for question in questions[:_MAX_SHOWN]:
        click.echo(_title(question, language))
        for option in question["options"]:
            click.echo(f"  {option[language]}: {_as_json(option['choices'])}")
        if question["typed"]:
            click.echo(f"  or: {_as_json(Choices.of(question['typed'], '…').to_json())}")
    if more := len(questions[_MAX_SHOWN:]):
        click.echo(f"further questions: {more}")


def ask_questions(questions: Questions, language: str) -> Choices:
    """Ask each question, and return the answers. A group can be confirmed at once."""
    answers = Choices()
    confirmed = dict[str, bool]()
    for question in questions:
        label = _group_label(question, language)
        if label and label not in confirmed:
            members = [other for other in questions if other.get("group") == question["group"]]
            if len(members) > 1:
                for member in members:
                    click.echo(f"{_title(member, language)} → {member['options'][0][language]}")
            confirmed[label] = len(members) > 1 and click.confirm(f"{label} ({len(members)})")
        if confirmed.get(label):
            answers |= Choices(**question["options"][0]["choices"])
        else:
            answers |= _ask(question, language)
    return answers


def _group_label(question: Mapping[str, Any], language: str) -> str:
    """Return the label of the questions whose first options can be accepted together, if any."""
    if not question.get("group"):
        return ""
    chinese, english = question["group"]
    return str(chinese if language == "zh" else english)


def _ask_tick(tick: Mapping[str, Any], language: str) -> Choices:
    """Ask one of the yes-or-no parts that a question may have instead of options."""
    default = None if tick["is_open"] else tick["is_on"]
    is_yes = click.confirm(f"  {tick[language]}", default)
    return Choices(**tick["on" if is_yes else "off"])


def _ask(question: Mapping[str, Any], language: str) -> Choices:
    click.echo(_title(question, language))
    if ticks := question.get("ticks"):
        return Choices.combine(_ask_tick(tick, language) for tick in ticks)
    options = {str(number): option for number, option in enumerate(question["options"], 1)}
    for number, option in options.items():
        click.echo(f"  {number}. {option[language]}")
    replies = list(options)
    # ``typed`` says where a free-text answer belongs, such as ["constants", "year"].
    if question["typed"]:
        click.echo("  t. type an answer")
        replies.append("t")
    allowed = click.Choice([*replies, "s"])
    reply = click.prompt("Answer (s to skip)", type=allowed, default="s", show_choices=False)
    if reply == "t":
        return Choices.of(question["typed"], click.prompt("Value"))
    return Choices(**options[reply]["choices"]) if reply in options else Choices()


def _title(question: Mapping[str, Any], language: str) -> str:
    rows = f" (row {question['rows']})" if question.get("rows") else ""
    return f"question{rows}: {question[language]}"


def _as_json(choices: object) -> str:
    return json.dumps(choices, ensure_ascii=False)
