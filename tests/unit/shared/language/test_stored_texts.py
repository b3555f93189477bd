"""Stored system texts appear in the reader's language."""

import pytest
from flask import Flask

from shared.contracts.volunteer_fields import ERASED_NAME
from shared.language.stored_texts import MERGED
from shared.pages import register_pages


@pytest.mark.parametrize(
    ("language", "stored", "shown"),
    [
        ("en", ERASED_NAME, "Deleted volunteer"),
        ("zh", MERGED, "重复的志愿者资料已合并"),
        ("en", "迟到 / <late>", "迟到 / &lt;late&gt;"),
    ],
)
def test_pages_translate_only_system_texts(tmp_path, language, stored, shown):
    app = Flask(__name__)
    register_pages(app, [], service="hours", folder=tmp_path)
    with app.test_request_context(headers={"Accept-Language": language}):
        assert app.jinja_env.from_string("{{ text }}").render(text=stored) == shown
