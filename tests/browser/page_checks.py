"""Generic checks of an open page. Each returns one line for each problem."""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page

MIN_TARGET = 44  # CSS pixels; half of one is lost in rounding
MIN_MOUSE_TARGET = 32  # on a wide office page in normal text; WCAG 2.2 AA asks for 24
_CHECK_LAYOUT = """([forTouch, forMouse]) => {
  const found = [];
  const root = document.documentElement;
  const isDense = root.matches('.in-office:not(.large)') && root.clientWidth > 900;
  const least = isDense ? forMouse : forTouch;
  if (root.scrollWidth > root.clientWidth) {
    const wide = [...document.querySelectorAll('body *')].filter(
      (one) => one.getBoundingClientRect().right > root.clientWidth + 1);
    const last = wide[wide.length - 1];
    found.push('scrolls sideways: ' + root.scrollWidth + ' wide'
      + (last ? ', by ' + last.outerHTML.slice(0, 90) : ''));
  }
  const targets = 'button, summary, .btn, nav a, select, textarea,'
    + 'input:not([type=hidden]):not([type=checkbox]):not([type=radio])';
  for (const one of document.querySelectorAll(targets)) {
    const box = one.getBoundingClientRect();
    const style = getComputedStyle(one);
    if (!box.width || !box.height || style.visibility === 'hidden') continue;
    if (one.closest('.visually-hidden, [hidden], [aria-hidden=true]')) continue;
    if (box.height < least - .5 || box.width < least - .5) {
      found.push('target ' + Math.round(box.width) + '×' + Math.round(box.height) + ': '
        + one.outerHTML.slice(0, 90));
    }
  }
  return found;
}"""
_FRAME = """() => ({
  lang: document.documentElement.lang,
  title: document.title,
  headings: [...document.querySelectorAll('h1')].map((one) => one.textContent.trim()),
  unnamedFolds: document.querySelectorAll('details:not(:has(> summary))').length,
})"""
_WORDS = """() => {
  const han = /[\\u3400-\\u9fff]/, found = new Set();
  const foreign = (one) => one.closest('[lang^=zh]:not(html), script, style, template, noscript');
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walk.nextNode()) {
    const text = walk.currentNode.textContent;
    if (han.test(text) && !foreign(walk.currentNode.parentElement)) found.add(text.trim());
  }
  for (const one of document.querySelectorAll('[alt], [title], [placeholder], [aria-label]')) {
    for (const name of ['alt', 'title', 'placeholder', 'aria-label']) {
      const text = one.getAttribute(name) || '';
      if (han.test(text) && !foreign(one)) found.add(name + '=' + text.trim());
    }
  }
  return [...found];
}"""
_OFFICE_LOOK = """() => {
  if (!document.documentElement.matches('.in-office')) return [];
  const main = document.querySelector('main');
  const outdated = '.rows, .stack, .section, .asks, .figures, .facts, .button-row, .search-row,'
    + '.table-cards:not(.conflict *)';
  const found = [...main.querySelectorAll(outdated)].map(
    (one) => 'not a component: ' + one.cloneNode().outerHTML.slice(0, 90));
  const primary = [...main.querySelectorAll('.page-actions .btn-primary')].filter(
    (one) => one.checkVisibility() && !one.closest('details > :not(summary)'));
  if (primary.length > 1) found.push(primary.length + ' primary actions');
  const raw = /\\bNone\\b|\\bUndefined\\b|\\{\\{|\\[an error occurred/;
  for (const line of main.innerText.split('\\n')) {
    if (raw.test(line)) found.push('raw text: ' + line.trim().slice(0, 90));
  }
  return found;
}"""
# An element's look is all that its contrast depends on: its own text style, and whatever it and
# the elements around it paint or move. Measuring contrast takes two thirds of axe's time.
_LOOKS = """() => {
  const TEXT = ['color', 'webkitTextFillColor', 'webkitTextStroke', 'textShadow', 'fontSize',
    'fontWeight'];
  const NEUTRAL = {backgroundColor: 'rgba(0, 0, 0, 0)', backgroundImage: 'none', opacity: '1',
    mixBlendMode: 'normal', position: 'static', transform: 'none'};
  const layers = new Map([[null, '']]), looks = new Map();
  const layersOf = (element) => {
    if (!layers.has(element)) {
      const style = getComputedStyle(element), below = layersOf(element.parentElement);
      const painted = Object.keys(NEUTRAL).filter((name) => style[name] !== NEUTRAL[name]);
      const own = painted.map((name) => `${name} ${style[name]};`).join('');
      layers.set(element, own ? `${below}/${own}` : below);
    }
    return layers.get(element);
  };
  /* Axe measures neither punctuation nor hidden text, but needs long to find that out. */
  const isWord = (node) => node.nodeType === Node.TEXT_NODE && /[^\\s\\p{P}]/u.test(node.data);
  const showsText = (element) => {
    const isField = element.matches('select, textarea, input:not([type=checkbox], [type=radio])');
    if (!(isField || [...element.childNodes].some(isWord))) return false;
    const box = element.getBoundingClientRect();
    const isOnPage = box.right + scrollX > 0 && box.bottom + scrollY > 0;
    return isOnPage && element.checkVisibility() && !(box.width === 1 && box.height === 1);
  };
  for (const element of [...document.querySelectorAll('body, body *')].filter(showsText)) {
    const style = getComputedStyle(element);
    looks.set(element, [layersOf(element), ...TEXT.map((name) => style[name])].join());
  }
  return looks;
}"""
# Sending axe to the page and its whole report back would take longer than the checks.
_AXE_SOURCE = Axe().axe_script
_RUN_AXE = """async (source) => {
  const hasStorage = location.origin !== 'null';
  if (hasStorage) {
    if (source) sessionStorage.axe = source;
    source = sessionStorage.axe;
  }
  if (!source) return null;
  (0, eval)(source);
  const passed = new Set(JSON.parse((hasStorage && sessionStorage.looks) || '[]'));
  const looks = (LOOKS)();
  for (const [element, look] of looks) element.toggleAttribute('data-new-look', !passed.has(look));
  axe.configure({noHtml: true, rules: [{id: 'color-contrast', selector: '[data-new-look]'}]});
  const {violations, passes, incomplete} = await axe.run(
    {resultTypes: ['violations', 'passes', 'incomplete'], selectors: false, elementRef: true});
  for (const element of looks.keys()) element.removeAttribute('data-new-look');
  const measured = (rules) => rules.find((rule) => rule.id === 'color-contrast')?.nodes ?? [];
  /* Axe can measure no text on a picture, so it would give up on the same look again. */
  const isOnPicture = (node) => /^bg(Image|Gradient)$/.test(node.any[0]?.data?.messageKey);
  for (const node of [...measured(passes), ...measured(incomplete).filter(isOnPicture)]) {
    passed.add(looks.get(node.element));
  }
  if (hasStorage) sessionStorage.looks = JSON.stringify([...passed]);
  return violations.flatMap((rule) => rule.nodes.slice(0, 3).map(
    (node) => `axe ${rule.id}: ${node.element.outerHTML.slice(0, 110)}`));
}""".replace("LOOKS", _LOOKS)
_MARK_CHECKED = """() => {
  const root = document.documentElement;
  const checked = new Set(JSON.parse(sessionStorage.links || '[]'));
  for (const link of document.querySelectorAll('.top a, .office-top a, .bottom a, nav a')) {
    const place = link.closest('header, footer, nav').cloneNode().outerHTML;
    const key = [innerWidth, root.className, place, link.checkVisibility(), link.outerHTML].join();
    link.toggleAttribute('data-checked', checked.has(key));
    checked.add(key);
  }
  sessionStorage.links = JSON.stringify([...checked]);
}"""
_HAN = re.compile(r"[\u3400-\u9fff]")


def is_chinese(text: str) -> bool:
    """Return whether the text has a Chinese character."""
    return bool(_HAN.search(text))


def layout(page: Page) -> list[str]:
    """Report sideways scrolling and touch targets that are too small."""
    page.wait_for_load_state()
    problems: list[str] = page.evaluate(_CHECK_LAYOUT, [MIN_TARGET, MIN_MOUSE_TARGET])
    return problems


def frame(page: Page, language: str) -> list[str]:
    """Check the title, the single main heading, the declared language and the folds' labels."""
    details: dict[str, Any] = page.evaluate(_FRAME)
    problems = []
    if details["lang"] != {"zh": "zh-CN", "en": "en"}[language]:
        problems.append(f"lang={details['lang']}")
    if len(details["headings"]) != 1 or not details["headings"][0]:
        problems.append(f"{len(details['headings'])} h1: {details['headings']}")
    if (
        not details["title"].strip(" ·")
        or {"zh": "爱心计时", "en": "Kindhours"}[language] not in details["title"]
    ):
        problems.append(f"title: {details['title']!r}")
    if details["unnamedFolds"]:  # the browser labels them "Details", in its own language
        problems.append(f"{details['unnamedFolds']} details without a summary")
    return problems


def office_look(page: Page) -> list[str]:
    """Report an office page's markup that is not from the components, a second primary action,
    and raw template values. Use it on a Chinese page: in English, "None" is also a word."""
    problems: list[str] = page.evaluate(_OFFICE_LOOK)
    return problems


def chinese(page: Page, data: Sequence[str]) -> list[str]:
    """Report untranslated Chinese on an English page. ``data`` is user content, longest first."""
    texts: list[str] = page.evaluate(_WORDS)
    return [f"Chinese: {text[:60]!r}" for text in texts if _HAN.search(_without(text, data))]


def _without(text: str, data: Iterable[str]) -> str:
    for known in data:
        if known in text:
            text = text.replace(known, "")
    return text


def axe(page: Page) -> list[str]:
    """Report violations of all axe accessibility rules on the whole page.

    Contrast is not measured again for a look that has passed on an earlier page of this tab.
    """
    violations = page.evaluate(_RUN_AXE, None)
    return page.evaluate(_RUN_AXE, _AXE_SOURCE) if violations is None else violations


def mark_checked_links(page: Page) -> None:
    """Mark the menu links that this tab has already shown with the same markup, width and text
    size. Their focus is not checked again."""
    page.evaluate(_MARK_CHECKED)


def headers(response_headers: dict[str, str]) -> list[str]:
    """Check a response's security headers for scripts, frames and content types."""
    policy = response_headers.get("content-security-policy", "")
    problems = []
    if "default-src 'none'" not in policy or "unsafe" in policy:
        problems.append(f"policy: {policy!r}")
    if response_headers.get("x-frame-options") != "DENY" and "frame-ancestors 'none'" not in policy:
        problems.append("may be framed")
    if response_headers.get("x-content-type-options") != "nosniff":
        problems.append("kinds may be guessed")
    return problems
