"""Compiled templates are reused, but never outdated or required."""

from jinja2 import DictLoader, Environment, FileSystemLoader

from shared.pages.template_cache import TemplateCache


def render(text, folder):
    environment = Environment(
        loader=DictLoader({"page": text}), bytecode_cache=TemplateCache(folder), autoescape=True
    )
    return environment.get_template("page").render()


def test_an_edited_template_replaces_its_compiled_copy(tmp_path):
    assert [render(text, tmp_path) for text in ("old", "old", "new")] == ["old", "old", "new"]
    assert len([*tmp_path.iterdir()]) == 1


def test_a_release_finds_its_compiled_templates_through_a_link(tmp_path):
    release, link = tmp_path / "release", tmp_path / "current"
    release.mkdir()
    (release / "page").write_text("text")
    link.symlink_to(release)
    for folder in (release, link):
        loader, cache = FileSystemLoader(folder), TemplateCache(tmp_path)
        Environment(loader=loader, bytecode_cache=cache, autoescape=True).get_template("page")
    assert len([*tmp_path.glob("*.jinja")]) == 1


def test_a_page_renders_when_the_cache_cannot_be_written(tmp_path):
    assert render("text", tmp_path / "missing") == "text"
