"""HTML form state: initial values, submitted input and validation errors."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from flask import g, request
from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from shared.pages.error_pages import explain, find_confirmation_part, retry_after, status_of
from shared.pages.form_data import flatten_record, form_to_json
from shared.security.tokens import NotSignedIn
from shared.web.messages import translate
from shared.web.problems import find_refusal, flat_messages, language

_PAGE_WORDING = (
    (r"Missing data.*|Field may not be null\.", "Fill in this field."),
    (r"Not a valid integer\.", "Enter a whole number."),
    (r"Not a valid number\.", "Enter a number."),
    (r"Not a valid date\.", "Enter a date in the format 2026-05-04."),
    (r"Not a valid date and time.*", "Enter a date and a time."),
    (r"Not a valid email address\.", "Enter an email address, such as name@example.com."),
    (r"Must be one of: .+", "Choose one of the options."),
    (
        r"Must be greater than or equal to (\S+) and less than or equal to (\S+)\.",
        "Enter a number from {0} to {1}.",
    ),
    (r"Must be greater than or equal to (\S+)\.", "Enter {0} or more."),
    (r"Must be less than or equal to (\S+)\.", "Enter {0} or less."),
)
_TOO_FEW = re.compile(r"Length must be between 1 and \d+\.|Shorter than minimum length 1\.")


def _reword(message: str) -> str:
    """Replace one of marshmallow's English messages with an instruction for a page's user."""
    for pattern, wording in _PAGE_WORDING:
        if match := re.fullmatch(pattern, message):
            return wording.format(*match.groups())
    return message


class Form:
    """A form on a page, before or after submission.

    ``values`` are the initial values; nested fields are named like ``identity.number``. If a page
    has several forms, each has a ``name``, submitted in the field ``form``.

    ``first`` holds the initial values, and ``sent`` says whether this form was submitted. After
    ``attempt``, ``result`` is the action's return value, ``errors`` the messages by field,
    ``trouble`` a message that belongs to no field, and ``seconds`` the wait before a retry.
    ``confirmation_part`` is the URL of a fragment that says who can confirm the user's identity.
    """

    def __init__(self, values: Mapping[str, Any] | None = None, name: str = "") -> None:
        self.name = name
        self.first = flatten_record(values or {})
        self.submitted: MultiDict[str, str] = request.form
        is_this_form = not name or request.form.get("form") == name
        self.sent = request.method == "POST" and is_this_form
        self.errors: dict[str, list[str]] = {}
        self.error_labels: dict[str, str] = {}
        """Names for the error summary, where a field's own label does not identify it."""
        self.trouble: str | None = None
        self.confirmation_part: str | None = None
        self.status = 200
        self.result: Any = None
        self.seconds: int | None = None

    @property
    def lost_files(self) -> set[str]:
        """The file fields whose files a browser has dropped because the form is shown again."""
        if not self.sent:
            return set()
        chosen = {name for name, upload in request.files.items(multi=True) if upload}
        return chosen | {*request.form.getlist("lost_files")}

    def load(self, schema: Schema) -> dict[str, Any]:
        """Validate the submitted data with ``schema``. Raises marshmallow's ValidationError."""
        loaded: dict[str, Any] = schema.load(form_to_json(schema, self.submitted))
        return loaded

    def attempt(self, action: Callable[[], Any]) -> bool:
        """Run ``action`` and return whether it succeeded, recording any errors on the form."""
        try:
            self.result = action()
        except NotSignedIn:
            raise
        except ValidationError as error:
            self.status = 422
            for row in flat_messages(error.messages, lang="en"):
                self.wrong(row["field"], row["message"])
        except Exception as error:
            if not (refusal := find_refusal(error)):
                raise
            if refusal.can_decide_alone:  # the error handler asks for the reason
                raise
            self.status = status_of(refusal)
            g.retry_after = retry_after(refusal)
            self.seconds = getattr(refusal, "seconds", None)
            if refusal.field:
                self.add_error(refusal.field, refusal.text(language()))
            else:
                self.trouble = explain(refusal)
                self.confirmation_part = find_confirmation_part(refusal)
        return self.status == 200

    def wrong(self, field: str, message: str) -> None:
        """Add a field error. ``message`` is already translated, or is one of marshmallow's."""
        self.status = 422
        # Browsers omit unticked checkboxes, so a form lists the names of all in "boxes".
        is_unticked = field in self.submitted.getlist("boxes") and field not in self.submitted
        if is_unticked and _TOO_FEW.fullmatch(message):
            message = "Tick at least one."
        self.add_error(field, _reword(translate(message, language())))

    def add_error(self, field: str, text: str) -> None:
        """Show ``text`` beside the field, unless it is already there."""
        texts = self.errors.setdefault(field, [])
        if text not in texts:
            texts.append(text)

    def value(self, name: str) -> str:
        """Return the field's submitted or initial value."""
        if self.sent:
            return self.submitted.get(name, "")
        value = self.first.get(name, "")
        return "\n".join(map(str, value)) if isinstance(value, list) else str(value)

    def list(self, name: str) -> list[str]:
        """Return the selected values of a multiple-choice field."""
        if self.sent:
            return self.submitted.getlist(name)
        value = self.first.get(name, [])
        return [str(item) for item in value] if isinstance(value, list) else [str(value)]

    def stored(self, name: str) -> Sequence[str]:
        """Return the field's values in the record that is edited; only an EditForm has one."""
        return ()

    def ticked(self, name: str) -> bool:
        """Return whether the checkbox is ticked."""
        if self.sent:
            return name in self.submitted
        return bool(self.first.get(name))

    def label(self, name: str, text: str, options: Iterable[tuple[object, object]] = ()) -> str:
        """Return a field's label; an EditForm also remembers it for its conflict table."""
        return text

    def option(self, name: str, value: str, text: str) -> str:
        """Return the text of a labelled field's option; an EditForm also remembers it."""
        return text
