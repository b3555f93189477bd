"""The shared framework for HTML pages: layout, forms, sessions and translation."""

from shared.pages.edit_forms import EditForm
from shared.pages.forms import Form
from shared.pages.notices import Undo
from shared.pages.registration import register_pages
from shared.pages.rendering import answer, done, fragment, show
from shared.pages.routes import Pages
from shared.pages.words import Bilingual, now, t, zone

__all__ = [
    "Bilingual",
    "EditForm",
    "Form",
    "Pages",
    "Undo",
    "answer",
    "done",
    "fragment",
    "now",
    "register_pages",
    "show",
    "t",
    "zone",
]
