"""Show the office's notes beside names on another service's page, which never receives them.

The page prints ``load_notes(ids)`` once, and ``note_of(id)`` at each name. The volunteers service
answers nginx with one SSI variable for each note that the reader may see. If it is stopped or
refuses, the page has no notes.
"""

from collections.abc import Iterable, Mapping

from flask import Response
from markupsafe import Markup, escape

from shared.pages.rendering import include_fragment
from shared.web import current

NOTES_PATH = "/volunteers/parts/notes"
MAX_IDS = 60  # so that an include stays within nginx's ssi_value_length
_SSI_SYNTAX = str.maketrans({"$": "&#36;", "\\": "&#92;"})


def load_notes(volunteer_ids: Iterable[str]) -> Markup:
    """Return the directives that fetch these people's notes, for a coordinator."""
    ids = list(volunteer_ids) if current().has("coordinator") else []
    batches = (".".join(ids[start : start + MAX_IDS]) for start in range(0, len(ids), MAX_IDS))
    includes = Markup().join(include_fragment(f"{NOTES_PATH}?ids={batch}") for batch in batches)
    return includes.replace(Markup(" -->"), Markup(' wait="yes" -->'))


def note_of(volunteer_id: str) -> Markup:
    """Return the directive that prints a loaded note, or nothing."""
    return Markup('<!--# echo var="note_{}" default="" encoding="none" -->').format(volunteer_id)


def supply_notes(notes: Mapping[str, str]) -> Response:
    """Answer ``load_notes``. A note is escaped for HTML and SSI, so it cannot end a directive."""
    directives = []
    for volunteer_id, text in notes.items():
        escaped = str(escape(text)).translate(_SSI_SYNTAX)
        element = f'<span class="office-note">{escaped}</span>'
        directives.append(f"<!--# set var=\"note_{volunteer_id}\" value='{element}' -->")
    return Response("".join(directives), mimetype="text/html")
