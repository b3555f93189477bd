"""A text that the system stores in both languages is shown and sent in the reader's only."""

import re

from shared.language.stored_texts import TRANSLATIONS, localise
from tests.architecture.sources import files

_BILINGUAL_CONSTANT = re.compile(r'^\w+ = "[^"]*[一-鿿] [/·] [A-Za-z][^"]*"', re.MULTILINE)


def test_no_service_stores_a_bilingual_text_that_has_no_translation():
    sources = (path.read_text(encoding="utf-8") for path in files("services"))
    assert [text for source in sources for text in _BILINGUAL_CONSTANT.findall(source)] == []


def test_the_chinese_of_a_stored_text_has_no_english():
    assert [text for text in TRANSLATIONS if re.search("[a-z]", localise(text, "zh"))] == []
