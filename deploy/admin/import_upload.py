"""Upload a spreadsheet for import, and again each time the user has answered its questions."""

import json
from dataclasses import dataclass, replace
from pathlib import Path
from typing import cast

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

from deploy.admin import import_questions
from deploy.admin.api_client import Client
from deploy.admin.import_questions import Questions, QuestionsOpen
from deploy.admin.import_report import ImportJob
from shared.imports.mapping import add_choices


@dataclass(frozen=True)
class Upload:
    """A spreadsheet of one kind, with the content of its mapping file and the form's fields."""

    kind: str
    file: Path
    mapping: bytes | None
    form: dict[str, str]


def import_with_answers(client: Client, upload: Upload, save_mapping: Path | None) -> ImportJob:
    """Return the job of the last upload. Raises QuestionsOpen if no job could start."""
    while True:
        try:
            job = _run_job(client, upload)
        except QuestionsOpen as refusal:
            mapping = _answer(client, upload, refusal.questions, save_mapping, may_ask=True)
            if mapping is None:
                raise
        else:
            is_unwritten = job["state"] == "refused" or job["dry_run"]
            questions = job.get("questions", [])
            mapping = _answer(client, upload, questions, save_mapping, may_ask=is_unwritten)
            if mapping is None:
                return job
        upload = replace(upload, mapping=mapping)


def _answer(
    client: Client, upload: Upload, questions: Questions, save_to: Path | None, *, may_ask: bool
) -> bytes | None:
    """Return the mapping with the user's answers. If she gives none, print the questions."""
    asked = questions if may_ask and import_questions.is_interactive() else []
    answers = import_questions.ask_questions(asked, client.language)
    mapping = add_choices(upload.mapping, answers)
    if save_to:
        text = json.dumps(json.loads(mapping), ensure_ascii=False, indent=2)
        save_to.write_text(f"{text}\n", encoding="utf-8")
    if answers.to_json():
        return mapping
    import_questions.print_questions(questions, client.language)
    return None


def _run_job(client: Client, upload: Upload) -> ImportJob:
    """Upload the file, and show progress until its job ends."""
    files = {"file": (upload.file.name, upload.file.read_bytes())}
    if upload.mapping:
        files["mapping"] = ("mapping", upload.mapping)
    started = client.upload(f"imports/{upload.kind}", upload.form, files)
    path = f"imports/{upload.kind}/{started['id']}"
    columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn())
    with Progress(*columns, TimeElapsedColumn(), console=Console(stderr=True)) as progress:
        task = progress.add_task(f"importing {upload.kind}", total=started["total"])
        for job in client.poll(path, field="state", running=("waiting", "writing")):
            progress.update(task, completed=job["done"])
    return cast(ImportJob, job)
