"""Every download is named by shared/web/files.py, so that a Chinese page gives a Chinese name."""

import ast
import re

from tests.architecture.sources import files, find, name_of, tree_of

_OWN_HEADER = re.compile(
    r"content-disposition|\bsend_file\b|\bas_attachment|\bdownload_name", re.IGNORECASE
)
_CHINESE = re.compile("[\u4e00-\u9fff]")


def test_only_the_shared_module_names_a_download() -> None:
    naming = [
        name_of(path)
        for path in files("services", "shared")
        if _OWN_HEADER.search(path.read_text(encoding="utf-8"))
    ]
    # The first only copies the header to a link for WeChat.
    assert naming == ["shared/pages/downloads.py", "shared/web/files.py"]


def test_a_name_written_out_for_chinese_readers_is_chinese() -> None:
    names = [
        (name_of(path), node.args[0].value)
        for path in files("services", "shared")
        if "FileName(" in path.read_text(encoding="utf-8")
        for node in ast.walk(tree_of(path))
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "FileName"
        if isinstance(node.args[0], ast.Constant)
    ]
    assert names
    assert [name for name in names if not _CHINESE.search(str(name[1]))] == []


def test_no_link_names_its_download_in_one_language_only() -> None:
    templates = find("services/**/*.html", "shared/**/*.html")
    fixed = re.compile(r"""\bdownload=["']\w""")
    assert [name_of(path) for path in templates if fixed.search(path.read_text("utf-8"))] == []


def test_only_the_picture_button_tells_the_browser_to_save_a_link() -> None:
    """With ``download``, WeChat saves the page that explains its download, not the file."""
    sources = [
        path
        for top in ("services", "shared")
        for pattern in ("*.html", "*.js")
        for path in find(f"{top}/**/{pattern}")
    ]
    attribute = re.compile(r"\bdownload ?=|<a\b[^>]*\sdownload[\s>]")
    saving = [name_of(path) for path in sources if attribute.search(path.read_text("utf-8"))]
    assert saving == ["shared/pages/templates/components/actions.html"]
