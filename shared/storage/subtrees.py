"""The database filter for subtrees: an organisation with all those below it."""

import re
from collections.abc import Iterable

from bson import MinKey, Regex

from shared.storage.mongo import Document

ANY_VALUE: Document = {"$gte": MinKey()}
"""A condition that every document meets, for the first field of an index that ends with the path.

Without a condition on its first field, MongoDB takes only the order from such an index, and loads
the documents of all counties to compare their paths.
"""


def in_subtrees(field: str, paths: Iterable[str]) -> Document:
    """Match the documents whose ``field`` is at or below one of ``paths``; no paths match nothing.

    The filter's only key is ``field``. MongoDB reads each prefix as an index range. An explicit
    range would be wrong for an array, where different elements can satisfy its two bounds.
    """
    prefixes = [re.escape(path.removesuffix("/")) for path in paths]
    return {field: {"$in": [Regex(f"^{prefix}/") for prefix in prefixes]}}


def at_depth(field: str, depth: int) -> Document:
    """Build a filter for the paths with ``depth`` ids. The top organisation's has one."""
    return {field: {"$regex": f"^/{'[^/]+/' * depth}$"}}


def children_of(field: str, parents: Iterable[str], *, depth: int = 1) -> Document:
    """Match the documents ``depth`` levels below ``parents``. "/" is the top organisation."""
    prefixes = ["/[^/]+/" if parent == "/" else re.escape(parent) for parent in parents]
    levels = "[^/]+/" * depth
    return {field: {"$in": [Regex(f"^{prefix}{levels}$") for prefix in prefixes]}}


def children_or(field: str, parent: str, paths: Iterable[str]) -> Document:
    """Match the documents directly below ``parent``, and those at exactly one of ``paths``."""
    return {field: {"$in": [Regex(f"^{re.escape(parent)}[^/]+/$"), *paths]}}


def in_or_above(field: str, path: str) -> Document:
    """Match the documents in the subtree at ``path``, and those of its ancestors."""
    ancestors = [path[: slash.end()] for slash in re.finditer("/", path[:-1])]
    return {field: {"$in": [Regex(f"^{re.escape(path)}"), *ancestors]}}
