"""The input that both the pages and the API accept."""

from marshmallow import fields

from shared.web.schemas import CursorArgs


class MessagesArgs(CursorArgs):
    unread = fields.Boolean(load_default=False)
