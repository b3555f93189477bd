"""Check that a running example reads as Chinese in Chinese, and as English in English."""

import re
from itertools import islice

from tests.integration.deploy.crawl import crawl
from tests.integration.deploy.tour import Tourist

_NOT_WORDS = re.compile(
    r"https?://\S+|[\w./-]*\d[\w./-]*|\.[a-z]+"  # addresses, codes and file extensions
    r"|[a-z-]+\.json"  # the names of Move out's files
    r"|\b[A-Z]+\b(?!\*)"  # abbreviations such as PDF, but not a mask
    r"|App(ID|Secret)|Secret(Id|Key)|Token|EncodingAESKey|Webhook|smtp|https"  # providers' terms
    r"|English|Excel|Word|WebP|BagIt|records 文件夹|kindhours [a-z]+",
    re.ASCII,
)
_LATIN_INITIAL = re.compile("^[A-Z]$", re.MULTILINE)
_NOT_TRANSLATED = re.compile(r"中文|.\d{4}-\d{4}")  # the language switch and case numbers
_ENGLISH_PAGES = (
    "/",
    "/office",
    "/office/schedule",
    "/office/people",
    "/desk/families",
    "/desk/plan",
)
_FIRST_PAGES = {
    "coordinator": ["/office", "/desk/report"],
    "volunteer": ["/hours", "/my/shifts", "/messages", "/pairings", "/honours"],
    "administrator": ["/office/settings/all"],
}


def check_languages(url, user_texts):
    """The Chinese crawl comes last, so it also finds whatever an English form has stored."""
    _check_english(Tourist(url, "en"), user_texts)
    _check_chinese(Tourist(url, "zh"))


def _check_english(tourist, user_texts):
    tourist.switch_to("coordinator")
    for path, _, text in islice(crawl(tourist, _ENGLISH_PAGES, set()), len(_ENGLISH_PAGES)):
        chinese = re.findall("[一-鿿]+", _NOT_TRANSLATED.sub("", text))
        assert all(run in " ".join(user_texts) for run in chinese), (path, chinese)
    for path, result in (
        ("/activities?q=river", "River clean-up day"),
        ("/office/people?q=Shen+Yulan", "Shen Yulan"),
        ("/office/search?word=Baishi", "Baishi Town"),
        ("/organise?all=1&q=reading", "Tidying the reading corner"),
    ):
        tourist.open(path)
        links = [link for link in tourist.page.select("main a") if result in link.text]
        assert links, path
    edit = re.match("/organise/[0-9a-f]+", links[0]["href"])[0] + "/edit"
    tourist.open(edit)
    assert tourist.page.select_one("[name=title]")["value"] == "Tidying the reading corner"
    tourist.submit("form#sheet", bring="抹布", do="save")
    tourist.open(f"{edit}?lang=zh")
    assert tourist.page.select_one("[name=title]")["value"] == "图书角整理"
    assert "抹布" in str(tourist.page.main)
    tourist.open("/desk/families?lang=en")
    tourist.submit("form#search", index="name", text="Gao Yuzhen")
    assert "Gao Yuzhen" in tourist.page.main.text


def _check_chinese(tourist):
    seen, types, english = set(), set(), {}
    for role, paths in _FIRST_PAGES.items():
        tourist.switch_to(role)
        seen -= {(path,) for path in paths}
        for path, file_type, text in crawl(tourist, paths, seen):
            types.add(file_type)
            words = re.findall("[A-Za-z]+", _NOT_WORDS.sub("", text))
            if words := words + _LATIN_INITIAL.findall(text):
                english[path] = words
    assert not english, str(english)
    assert types == {"page", "word", "pdf", "excel"}
