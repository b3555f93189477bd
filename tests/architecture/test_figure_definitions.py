"""The manual defines each figure in the same words as the pages."""

from pathlib import Path

import pytest

from shared.pages.figure_definitions import DEFINITIONS


@pytest.mark.parametrize(
    ("language", "page", "colon"), [(0, "figures.zh.md", "："), (1, "figures.md", ": ")]
)
def test_the_manual_has_every_definition(language, page, colon):
    text = (Path(__file__).parents[2] / "docs" / "guide" / page).read_text()
    for label, meaning in DEFINITIONS.values():
        assert f"- **{label[language]}**{colon}{meaning[language]}\n" in text
