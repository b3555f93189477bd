"""Browsers silently cut a paste off at ``maxlength``, so only the server limits long text."""

import re

from tests.architecture.sources import find

LIMITED = re.compile(r"<textarea[^>]*maxlength|\barea\((?:(?![%}]\}).)*maxlength", re.DOTALL)


def test_no_textarea_has_a_maxlength():
    templates = find("services/**/*.html", "shared/**/*.html")
    assert templates
    assert [path for path in templates if LIMITED.search(path.read_text("utf-8"))] == []
