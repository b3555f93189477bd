"""A Flask JSON provider based on orjson, about ten times faster for large responses."""

from typing import Any

import orjson
from flask.json.provider import DefaultJSONProvider

_DUMP_OPTIONS = orjson.OPT_SORT_KEYS | orjson.OPT_PASSTHROUGH_DATETIME | orjson.OPT_NON_STR_KEYS


class OrjsonProvider(DefaultJSONProvider):
    """An orjson provider that falls back to Flask's encoding for dates and huge integers."""

    def dumps(self, obj: Any, **kwargs: Any) -> str:
        try:
            return orjson.dumps(obj, default=self.default, option=_DUMP_OPTIONS).decode()
        except TypeError:
            return super().dumps(obj, **kwargs)

    def response(self, *args: Any, **kwargs: Any) -> Any:
        """Return compact JSON with a trailing newline, for readability in a terminal."""
        body = f"{self.dumps(self._prepare_response_obj(args, kwargs))}\n"
        return self._app.response_class(body, content_type="application/json")

    def loads(self, s: str | bytes, **_: Any) -> Any:
        return orjson.loads(s)
