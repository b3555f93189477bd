"""Print the result of an import."""

from pathlib import Path
from typing import Any, Literal, NotRequired, TypedDict

import click

from deploy.admin.api_client import Client
from shared.language.english import agree

_MAX_ERRORS_SHOWN = 20
_Notes = list[dict[str, Any]]
"""Each has its text under "zh" and "en"."""


class ImportJob(TypedDict):
    """The fields of a finished job that the command reads."""

    id: str
    state: Literal["done", "failed", "refused"]  # refused: the file needs fixing
    dry_run: bool
    accepted: int
    repeated: int
    refused: int
    skipped: int
    ignored: list[str]  # column headings
    mistakes: _Notes
    left_out: _Notes  # such as hidden rows and totals
    unused_text: NotRequired[_Notes]  # words of sheet names, titles and notes
    questions: NotRequired[_Notes]
    defaults: NotRequired[_Notes]  # what was applied without a question
    undo_until: NotRequired[str | None]
    summary: NotRequired[dict[str, Any]]  # the totals of an import of hours


def print_result(client: Client, kind: str, job: ImportJob, error_report: Path) -> None:
    """Print the counts and notes, and save any rejected rows. Raise unless the job is done."""
    verb = "imported" if job["state"] == "done" and not job["dry_run"] else "would be imported"
    rows = agree(f"{job['accepted']} row[s]", job["accepted"])
    click.echo(
        f"{rows} {verb}, {job['repeated']} already present, "
        f"{job['refused']} rejected, {job['skipped']} skipped by the mapping"
    )
    if job.get("undo_until"):
        click.echo(f"to undo: kindhours import undo {kind} {job['id']}")
    if "summary" in job:
        _print_hours(job, client.language)
    _print_notes(job, client.language)
    if job["refused"]:
        client.save(f"imports/{kind}/{job['id']}/problems", error_report)
        click.echo(f"error report: {error_report}")
    if job["state"] != "done":
        raise click.ClickException(f"nothing was written: {_advise(job)}")


def describe_hours(minutes: int, people: int) -> str:
    return agree(f"{minutes // 60:,} h {minutes % 60} min for {people:,} volunteer[s]", people)


def _print_hours(job: ImportJob, language: str) -> None:
    summary = job["summary"]
    click.echo(describe_hours(summary["minutes"], summary["people"]))
    if bank := summary.get("bank"):
        names = ("served", "spent", "balance")
        figures = (f"{name} {bank[f'{name}_minutes'] / 60:,g} h" for name in names)
        click.echo(f"time bank: {', '.join(figures)}")
    for warning in summary["warnings"]:
        click.echo(f"check row {warning['rows']}: {warning[language]}")
    if job["state"] == "done" and job["accepted"] and not job["dry_run"]:
        click.echo(f"awaiting approval: kindhours import approve-hours {job['id']}")


def _print_notes(job: ImportJob, language: str) -> None:
    if job["ignored"]:
        click.echo(f"ignored columns: {', '.join(job['ignored'])}")
    for note in job.get("defaults", ()):
        click.echo(f"applied: {note[language]}")
    for note in job["left_out"]:
        click.echo(f"not read: {note[language]}")
    for note in job.get("unused_text", ()):
        click.echo(f"unused text: {note[language]}")
    for mistake in job["mistakes"][:_MAX_ERRORS_SHOWN]:
        click.echo(f"row {mistake['rows']}, {mistake['column']}: {mistake[language]}")


def _advise(job: ImportJob) -> str:
    if job.get("questions"):
        return "answer the questions"
    if job["state"] == "refused":
        return "fix the rows, or use --accept-valid"
    return "it failed"
