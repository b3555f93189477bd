"""Browsers silently cut a paste off at ``maxlength``, so only the server limits long text."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
LIMITED = re.compile(r"<textarea[^>]*maxlength|\barea\((?:(?![%}]\}).)*maxlength", re.DOTALL)


def test_no_textarea_has_a_maxlength():
    templates = [*ROOT.glob("services/**/*.html"), *ROOT.glob("shared/**/*.html")]
    assert templates
    assert [path for path in templates if LIMITED.search(path.read_text("utf-8"))] == []
