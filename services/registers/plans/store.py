"""The ids and positions of copied and assigned plan items."""

from collections.abc import Mapping
from typing import Any

from shared.ids import id_from


def copy_id(item_id: str) -> str:
    """Return the id of a plan item's copy in the following year, whether or not it exists yet."""
    return id_from("copied", item_id)


def position_of(item: Mapping[str, Any]) -> str:
    """Return the key that orders plan items which are scheduled for the same months."""
    return str(item.get("position", item["_id"]))
