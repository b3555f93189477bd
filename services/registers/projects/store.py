"""Filters for projects, calls and their applications."""

from collections.abc import Iterable

from shared.storage.mongo import Document

MAX_LISTED = 200
ACTIVE_PROJECTS = {"status": {"$in": ["open", "midway"]}}


def valid_calls(organisation_ids: Iterable[str]) -> Document:
    """Match these organisations' calls for proposals, except voided ones."""
    return {"organisation_id": {"$in": [*organisation_ids]}, "status": {"$ne": "void"}}


def proposals_to(call_id: str) -> Document:
    return {"call_id": call_id}


def awaiting_review(call_ids: Iterable[str], reviewer_id: str) -> Document:
    """Match the unreviewed applications to these calls, except the reviewer's own."""
    return {"call_id": {"$in": [*call_ids]}, "status": "applied", "by": {"$ne": reviewer_id}}
