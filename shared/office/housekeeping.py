"""The reminders about the installation and the user's account, which Today folds into one row."""

from collections.abc import Sequence

from shared.office.tasks import Task

# Each is a task's kind and subject.
_SAVE_SECRETS = ("setup", "secrets")
_SERVER_FAULT = ("system_status", "server")


def split_housekeeping(tasks: Sequence[Task]) -> tuple[list[Task], list[Task]]:
    """Return the office's work and the reminders, in their order.

    While the server has a fault, such as a failed backup, data is at risk and nothing is folded.
    """
    if any((task.kind, task.subject_id) == _SERVER_FAULT for task in tasks):
        return [*tasks], []
    work = [task for task in tasks if not _is_reminder(task)]
    return work, [task for task in tasks if _is_reminder(task)]


def _is_reminder(task: Task) -> bool:
    return task.urgency == "advice" or (task.kind, task.subject_id) == _SAVE_SECRETS
