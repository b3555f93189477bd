"""The type of JSON-like data without a fixed shape. Stored records have their own TypedDicts."""

from typing import Any

JsonDict = dict[str, Any]
