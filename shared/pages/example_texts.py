"""Show the example's content in the language of the page.

The example is the demonstration data. Its catalogue is a TOML file that gives the English for
each Chinese phrase.

A new example is stored in Chinese, but an installed one may be in English. While it is
installed, whole phrases of its catalogue are replaced on pages in the other language. A form names
its translated fields, whose unchanged lines are restored when it is posted. Files stay as stored,
except for posters.
"""

import re
import tomllib
from collections.abc import Mapping
from functools import cache
from html import unescape
from pathlib import Path

from flask import Response, current_app, has_request_context, request
from markupsafe import escape
from werkzeug.datastructures import ImmutableMultiDict, MultiDict

from shared.web.problems import language

_GUIDE_PAGES = ("/office/guide", "/guide")  # their text quotes both languages
_MAIN = re.compile(r"(<main\b.*</main>)", re.DOTALL)
_MARKUP = re.compile(
    # An option without a value submits its text.
    r"(<textarea\b.*?</textarea>|<option(?![^>]*\svalue=)[^>]*>[^<]*|<!--.*?-->|<[^>]*>)",
    re.DOTALL,
)
_POST_FORM = re.compile(r'(<form method="post".*?)(?=</form>)', re.DOTALL)
# Groups 1 and 2: a textarea's tag and text. 3 to 5: a text input before, in and after its value.
_TEXT_FIELD = re.compile(
    r'(<textarea\b[^>]*>)([^<]*)|(<input\b(?![^>]*\stype="(?!text"))[^>]*?\svalue=")([^"]*)([^>]*)'
)
_NAME = re.compile(r'\sname="([^"]*)')
_TRANSLATED_FIELDS = "example_translated"
_LABEL = re.compile(r'(\s(?:aria-label|alt|title)=")([^"]*)')
_INNER_QUOTES = str.maketrans("“”", "‘’")  # as a phrase reads inside quotation marks
_HAN = "\u3400-\u9fff"
# A masked name such as 王*芳, which becomes W** in English.
_MASK = re.compile(rf"([{_HAN}])\*+[{_HAN}]?")
# The language attribute of an element whose text has just become English.
_NO_LONGER_CHINESE = re.compile(rf' lang="zh-CN"(?=\s*>[A-Za-z][^<{_HAN}]*</)')
_SOURCE_LETTER = {"en": re.compile(f"[{_HAN}]"), "zh": re.compile("[A-Za-z]")}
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
        self.originals = {text: source for source, text in pairs}
        self._initials = {source[0]: text[0] if text.istitle() else "*" for source, text in pairs}
        self._source_letter = _SOURCE_LETTER[target]
        quoted = [(source.translate(_INNER_QUOTES), text) for source, text in pairs]
        self._escaped = {str(escape(source)): str(escape(text)) for source, text in quoted + pairs}
        longest_first = sorted(self._escaped, key=len, reverse=True)
        choices = "|".join(map(re.escape, longest_first))
        self._pattern = re.compile(_WHOLE_PHRASE[target].format(choices))

    def translate_page(self, html: str) -> str:
        parts = _MARKUP.split(_POST_FORM.sub(self._translate_form, html))
        # The split leaves text at the even indexes and markup at the odd ones.
        parts[::2] = map(self._translate, parts[::2])
        parts[1::2] = map(self._translate_labels, parts[1::2])
        return _NO_LONGER_CHINESE.sub("", "".join(parts))

    def restore_form(self, form: MultiDict[str, str]) -> ImmutableMultiDict[str, str]:
        """Return a posted form with the stored text in place of each unchanged translation."""
        names = form.get(_TRANSLATED_FIELDS, "").split()
        return ImmutableMultiDict(
            (name, _replace_lines(value, self.originals) if name in names else value)
            for name, value in form.items(multi=True)
            if name != _TRANSLATED_FIELDS
        )

    def _translate_form(self, form: re.Match[str]) -> str:
        names = []

        def translate_field(field: re.Match[str]) -> str:
            before = field[1] or field[3]
            after = field[5] or ""
            stored = unescape(field[2] or field[4] or "")
            name = _NAME.search(before + after)
            text = _replace_lines(stored, self.phrases)
            is_reversible = _replace_lines(text, self.originals) == stored
            # Translate only what can be restored. An input with a "form" attribute is posted with
            # another form, which lacks this one's list of translated fields.
            if text == stored or not (name and is_reversible) or ' form="' in before + after:
                return field[0]
            if f' name="{name[1]}_en"' in form[0]:  # the English text has a field of its own
                return field[0]
            names.append(name[1])
            return f"{before}{escape(text)}{after}"

        html = _TEXT_FIELD.sub(translate_field, form[0])
        marker = f'<input type="hidden" name="{_TRANSLATED_FIELDS}" value="{" ".join(names)}">'
        return html.replace(">", f">{marker}", 1) if names else html

    def _translate_labels(self, markup: str) -> str:
        if markup.startswith(("<textarea", "<!--")):
            return markup
        return _LABEL.sub(lambda label: label[1] + self._translate(label[2]), markup)

    def _translate(self, text: str) -> str:
        if not self._source_letter.search(text):
            return text
        text = _MASK.sub(self._translate_mask, text)
        return self._pattern.sub(lambda phrase: self._escaped[phrase[0]], text)

    def _translate_mask(self, mask: re.Match[str]) -> str:
        return f"{self._initials[mask[1]]}**" if mask[1] in self._initials else mask[0]


def _replace_lines(text: str, phrases: Mapping[str, str]) -> str:
    return re.sub(r"[^\r\n]+", lambda line: phrases.get(line[0], line[0]), text)


def restore_posted_form() -> None:
    """Undo the translation of a form's values, even if the language has changed since."""
    settings = current_app.extensions["kindhours"].settings
    if settings.example_texts and _TRANSLATED_FIELDS in request.form:
        # ``example_language`` is the stored language, so a translated form was in the other one.
        shown_in = {"zh": "en", "en": "zh"}.get(settings.example_language) or language()
        translator = _load_translator(settings.example_texts, shown_in)
        request.form = translator.restore_form(request.form)


def translate_response(response: Response) -> Response:
    """Translate the example's content in an HTML response, if there is an example."""
    translator = _current_translator()
    is_page = response.mimetype == "text/html" and not response.is_streamed
    if translator and is_page:
        html = response.get_data(as_text=True)
        # Of a guide page, translate only the frame, which the split leaves at the even indexes.
        parts = _MAIN.split(html) if request.path.startswith(_GUIDE_PAGES) else [html]
        parts[::2] = map(translator.translate_page, parts[::2])
        response.set_data("".join(parts))
    return response


def translate_lines(text: str) -> str:
    """Translate an example's text before it is shortened or drawn, when no phrase would match."""
    translator = _current_translator()
    return unescape(translator.translate_page(str(escape(text)))) if translator else text


def stored_phrase(text: str) -> str:
    """Return the example's phrase that this page shows as ``text``, or else ``text``."""
    translator = _current_translator()
    return translator.originals.get(text, text) if translator else text


def stored_phrases(word: str) -> list[str]:
    """Return the example's phrases whose translation on this page contains a search word."""
    translator = _current_translator()
    phrases = translator.phrases if translator and word else {}
    return [stored for stored, shown in phrases.items() if word.casefold() in shown.casefold()]


def _current_translator() -> Translator | None:
    if not has_request_context():
        return None
    settings = current_app.extensions["kindhours"].settings
    if not settings.example_texts or settings.example_language == language():
        return None
    return _load_translator(settings.example_texts, language())


@cache
def _load_translator(catalogue: str, target: str) -> Translator:
    return Translator(tomllib.loads(Path(catalogue).read_text(encoding="utf-8")), target)
