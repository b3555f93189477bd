"""Recognise a write to a case that has been made before.

A request is identified by its idempotency key. Its history entry stores a hash of that key and the
action, so a retry finds the entry and writes nothing.
"""

from shared.cases.attachments import File
from shared.cases.case_type import CaseType
from shared.cases.context import Record
from shared.cases.indexes import HISTORY_LENGTH
from shared.cases.storage import CaseStorage
from shared.context import command_key
from shared.ids import id_from
from shared.storage import repeats


class Retries:
    """The ids by which the writes to one type's cases are recognised when they are retried."""

    def __init__(self, case_type: CaseType, storage: CaseStorage) -> None:
        self._type = case_type
        self._storage = storage

    def derive_id(self, command: str, values: Record) -> str:
        """Return the id of the case that a command creates.

        Anonymous callers share their idempotency keys, and the requests for concealed cases are not
        stored for comparison. Without the values in the id, a different submission under a used key
        would pass for a retry and be lost.
        """
        return self._fingerprint(command, values) if self._type.policy.conceals_cases else command

    def command_id(self, action: str, values: Record) -> str:
        """Identify one action of the current command, which may take several on the same case."""
        key = command_key.get()
        return self._fingerprint(f"{key} {action}", values) if key else ""

    def _fingerprint(self, command: str, values: Record) -> str:
        if not self._type.policy.conceals_cases:
            return id_from(command)
        content = {
            name: value.digest if isinstance(value, File) else value
            for name, value in sorted(values.items())
        }
        if self._type.confidential:
            return self._storage.cipher.fingerprint("command", command, content)[:24]
        return id_from(command, repr(content))

    def is_retry(self, document: Record, command: str) -> bool:
        if HISTORY_LENGTH not in document:  # without a history, it lists its commands itself
            return repeats.is_retry(document)
        return bool(command) and self._storage.has_command(document["_id"], command)
