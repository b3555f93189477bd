"""Show the example's content in the language of the page.

The example is stored in one language. While it is installed, whole phrases of its catalogue are
replaced in the text of pages in the other language. Form values and files stay as they are stored.
"""

import re
import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from flask import Response, current_app, has_request_context, request
from markupsafe import escape

from shared.web.problems import language

_UNTRANSLATED_PAGES = ("/office/guide", "/guide")  # they quote both languages
_MARKUP = re.compile(r"(<textarea\b.*?</textarea>|<!--.*?-->|<[^>]*>)", re.DOTALL)
_LABEL = re.compile(r'(\s(?:aria-label|alt|title)=")([^"]*)')
_HAN = "\u3400-\u9fff"
# A phrase is whole unless more of the same language adjoins it, as in a title that a user typed.
_WHOLE_PHRASE = {
    "en": f"(?<![{_HAN}])(?:{{}})(?![{_HAN}])",
    "zh": "(?<![A-Za-z])(?<![A-Za-z] )(?:{})(?! ?[A-Za-z])",
}


class Translator:
    """Replaces phrases of the other language with those of ``target``, in HTML."""

    def __init__(self, english: Mapping[str, str], target: str) -> None:
        pairs = [(zh, en) if target == "en" else (en, zh) for zh, en in english.items()]
        self.phrases = dict(pairs)
        self._escaped = {str(escape(source)): str(escape(text)) for source, text in pairs}
        longest_first = sorted(self._escaped, key=len, reverse=True)
        choices = "|".join(map(re.escape, longest_first))
        self._pattern = re.compile(_WHOLE_PHRASE[target].format(choices))

    def translate_page(self, html: str) -> str:
        parts = _MARKUP.split(html)
        parts[::2] = map(self._translate, parts[::2])
        parts[1::2] = map(self._translate_labels, parts[1::2])
        return "".join(parts)

    def _translate_labels(self, markup: str) -> str:
        if markup.startswith(("<textarea", "<!--")):
            return markup
        return _LABEL.sub(lambda label: label[1] + self._translate(label[2]), markup)

    def _translate(self, text: str) -> str:
        if not text or text.isspace():
            return text
        return self._pattern.sub(lambda phrase: self._escaped[phrase[0]], text)


def translate_response(response: Response) -> Response:
    """Translate the example's content in an HTML response, if there is an example."""
    translator = _current_translator()
    is_page = response.mimetype == "text/html" and not response.is_streamed
    if translator and is_page and not request.path.startswith(_UNTRANSLATED_PAGES):
        response.set_data(translator.translate_page(response.get_data(as_text=True)))
    return response


def translate_lines(text: str) -> str:
    """Translate an example's text before a page shortens it, after which no phrase would match."""
    translator = _current_translator()
    phrases = translator.phrases if translator else {}
    return "\n".join(phrases.get(line, line) for line in text.split("\n"))


def stored_phrases(word: str) -> list[str]:
    """Return the example's phrases whose translation on this page contains a search word."""
    translator = _current_translator() if has_request_context() else None
    phrases = translator.phrases if translator and word else {}
    return [stored for stored, shown in phrases.items() if word.casefold() in shown.casefold()]


def _current_translator() -> Translator | None:
    settings = current_app.extensions["kindhours"].settings
    if not settings.example_texts or settings.example_language == language():
        return None
    return _load_translator(settings.example_texts, language())


@cache
def _load_translator(catalogue: str, target: str) -> Translator:
    return Translator(tomllib.loads(Path(catalogue).read_text(encoding="utf-8")), target)
