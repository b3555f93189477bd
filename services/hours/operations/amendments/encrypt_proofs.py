"""Encrypt the proof files that the first release stored unencrypted.

A proof is the evidence uploaded with a request to add or correct hours.
"""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from shared.storage.mongo import Document

_BATCH_SIZE = 20


def encrypt_proofs(*, context: Context) -> int:
    """Encrypt one batch and return its size.

    Each record is linked to an encrypted copy; ``clear_proofs`` then deletes the original.
    """
    files = context.store.proofs.list_unencrypted(_BATCH_SIZE)
    for file in files:
        _encrypt_file(file, context)
    return len(files)


def _encrypt_file(old: Document, context: Context) -> None:
    at, metadata = context.clock(), old["metadata"]
    encrypted_id = context.store.proofs.save(
        b"".join(context.store.proofs.read(old["_id"])), metadata, at
    )

    def relink(session: ClientSession) -> None:
        for records in (context.store.back_entries, context.store.corrections):
            records.relink_proof(encrypted_id, old["_id"], session)
        context.store.proofs.mark_linked(encrypted_id, old["_id"], at, session)

    context.store.transaction(relink)
