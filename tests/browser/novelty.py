"""Decide which pages need axe and the keyboard walk.

One template can serve many pages, such as the forms of all case types, and their data decides
which fields and links appear. A page is therefore also new if it has a new *shape*: an element with
its parent, attribute names and the states that accessibility depends on, but without its text.
"""

from collections.abc import Hashable, Sequence

from playwright.sync_api import Page

_DESCRIBE = """() => {
  const kind = (element) => [element.localName, ...element.classList].join('.');
  const WITH_VALUE = /^(type|role|tabindex|lang|scope|autocomplete|aria-hidden|aria-current)$/;
  const REFERENCE = /^(for|aria-labelledby|aria-describedby|aria-controls)$/;
  const NAME = /^(alt|title|aria-label)$/;
  const attribute = ({name, value}) => {
    if (WITH_VALUE.test(name)) return `${name}=${value}`;
    if (NAME.test(name)) return `${name}=${Boolean(value.trim())}`;
    if (!REFERENCE.test(name)) return name;
    return `${name}=${value.split(' ').every((id) => document.getElementById(id))}`;
  };
  const names = new Set(), shapes = new Set();
  const isRepeated = (name) => names.has(name) || !names.add(name);
  let level = 0;
  for (const element of document.body.querySelectorAll(':not(svg *)')) {
    const shape = [kind(element.parentElement), kind(element)];
    shape.push(...[...element.attributes].map(attribute));
    if (element.textContent.trim()) shape.push('text');
    if (element.checkVisibility()) shape.push('visible');
    for (const label of element.labels || []) shape.push(label.textContent.trim() ? 'label' : '?');
    if (element.id && isRepeated(element.id)) shape.push('repeated id');
    if (element.matches('nav, aside, [role], section[aria-label], form[aria-label]')
      && isRepeated(`${element.role || element.localName} ${element.ariaLabel}`)) {
      shape.push('repeated name');
    }
    if (/^h[1-6]$/.test(element.localName)) {
      shape.push(`after h${level}`);
      level = element.localName[1];
    }
    if (/auto|scroll/.test(getComputedStyle(element).overflow)
      && (element.scrollWidth > element.clientWidth
        || element.scrollHeight > element.clientHeight)) {
      shape.push('scrolls', Boolean(element.querySelector('a[href], button, input')));
    }
    shapes.add(shape.join(' '));
  }
  const root = document.documentElement;
  return [`${root.lang} ${root.className} ${innerWidth}`, [...shapes].join('\\n')];
}"""


class Novelty:
    """The templates and shapes seen so far, by language, text size and width."""

    def __init__(self) -> None:
        self._seen: set[Hashable] = set()

    def is_new(self, page: Page, templates: Sequence[str]) -> bool:
        """Note the open page and return whether it is new, as it is if it has no known template."""
        view, shapes = page.evaluate(_DESCRIBE)
        parts = {(view, part) for part in (tuple(templates), *shapes.splitlines())}
        is_new = not templates or not parts <= self._seen
        self._seen |= parts
        return is_new
