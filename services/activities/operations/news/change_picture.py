"""Replace a default illustration with an uploaded picture.

A slot is where the picture appears: the home page banner, or the cards of one kind of activity.
"""

from services.activities.context import Context
from services.activities.store.news import FRONT
from shared.auth import Identity
from shared.pictures import resize_photo

_MAX_SIDE_BY_SLOT = {FRONT: 1200}
_DEFAULT_MAX_SIDE = 640  # pixels, for an activity card


def change_picture(slot: str, data: bytes | None, *, by: Identity, context: Context) -> None:
    """Store the uploaded ``data``, or restore the default if it is None.

    Requires a coordinator of the root organisation. Raises OutOfScope, NoPhoto, PhotoTooLarge,
    NotAPhoto.
    """
    root = context.store.copies.root()
    by.must_reach("coordinator", root["path"] if root else "/")
    resized = (
        None
        if data is None
        else resize_photo(data, _MAX_SIDE_BY_SLOT.get(slot, _DEFAULT_MAX_SIDE), "picture")[0]
    )
    context.store.news.set_picture(slot, resized)
