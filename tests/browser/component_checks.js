/* The checks of component_checks.py that run in the page. Returns [check, detail] pairs. */
(isPhone) => {
  const MAX_ROW_LINES = 3;
  const ROWS = 'tbody > tr, .items > li';
  const main = document.querySelector('main');
  const findings = [];

  const isShown = (element) => {
    const box = element.getBoundingClientRect();
    const isOnPage = box.width > 1 && box.height > 1 && box.right + scrollX > 0;
    return isOnPage && element.checkVisibility({visibilityProperty: true});
  };
  const shown = (selector, root = main) => [...root.querySelectorAll(selector)].filter(isShown);
  const tidy = (text) => text.replace(/\s+/g, ' ').trim();
  const labelOf = (control) => tidy(control.innerText || control.ariaLabel || '');
  const listLabels = (controls) => controls.map(labelOf).join(' | ');
  /* A row's own buttons act on that row, so they may recur in the next. */
  const isInRow = (control) => control.closest('li, tr, dd') !== null;

  function checkPersonFields() {
    const number = /志愿者编号|姓名.{0,4}编号|volunteer number|name or number/i;
    const otherWay = /姓名|拼音|手机|电话|\bnames?\b|pinyin|phone/i;
    for (const field of shown('input:not([type=checkbox], [type=radio], [type=file]), textarea')) {
      const hintIds = (field.getAttribute('aria-describedby') ?? '').split(' ');
      const texts = [...field.labels, ...hintIds.map((id) => document.getElementById(id))];
      const words = [...texts.map((text) => text?.textContent), field.ariaLabel, field.placeholder];
      const question = tidy(words.join(' '));
      const isPicker = field.matches('[role=combobox], [list]');
      if (!number.test(question) || isPicker) continue;
      const isSearchOrSignIn = field.form?.method === 'get' || field.autocomplete === 'username';
      if (!otherWay.test(question)) {
        findings.push(['person', `asks for a number alone: ${question.slice(0, 40)}`]);
      } else if (!isSearchOrSignIn && field.matches('input')) {
        findings.push(['person', `has no picker: ${question.slice(0, 40)}`]);
      }
    }
  }

  function checkPrimaryButtons() {
    const buttons = shown('.btn-primary').filter((button) => !isInRow(button));
    if (buttons.length > 1) findings.push(['primary', listLabels(buttons)]);
  }

  /* Return the boxes of a text's lines, without those that an element of the row cuts off. */
  function lineBoxes(text, row) {
    const range = document.createRange();
    range.selectNode(text);
    let boxes = [...range.getClientRects()].filter((box) => box.width > 1);
    for (let parent = text.parentElement; row.contains(parent); parent = parent.parentElement) {
      if (getComputedStyle(parent).overflowY === 'visible') continue;
      const frame = parent.getBoundingClientRect();
      boxes = boxes.filter((box) => frame.height > 1 && box.top + box.height / 2 < frame.bottom);
    }
    return boxes;
  }

  /* Count the most texts and fields that stand one below another. */
  function countLines(row) {
    const boxes = shown('input, select, textarea', row).map((field) => field.getBoundingClientRect());
    const texts = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode;
      const isFolded = text.parentElement.matches('details:not([open])');
      if (!text.data.trim() || isFolded || !text.parentElement.checkVisibility()) continue;
      boxes.push(...lineBoxes(text, row));
    }
    let lines = 0;
    let bottom = -Infinity;
    for (const box of boxes.sort((first, second) => first.bottom - second.bottom)) {
      if (box.top + box.height / 4 < bottom) continue;
      lines += 1;
      bottom = box.bottom;
    }
    return lines;
  }

  function checkRows() {
    const tallest = new Map();
    for (const row of shown(ROWS).filter((row) => !row.querySelector(ROWS))) {
      const lines = countLines(row);
      const most = tallest.get(row.parentElement)?.lines ?? MAX_ROW_LINES;
      if (lines > most) tallest.set(row.parentElement, {lines, row});
    }
    for (const {lines, row} of tallest.values()) {
      findings.push(['rows', `${lines} lines: ${tidy(row.innerText).slice(0, 50)}`]);
    }
  }

  function checkHeader() {
    const isMenu = (control) => control.matches('.more > summary');
    const controls = shown('.page-actions .btn');
    const actions = controls.filter((control) => !isMenu(control));
    if (actions.length > 1) findings.push(['header', `actions: ${listLabels(actions)}`]);
    const isNamedMore = (menu) => /^(更多|More)$/.test(labelOf(menu));
    const menus = shown('.more > summary').filter(
      (menu) => controls.includes(menu) || (isNamedMore(menu) && !isInRow(menu)));
    if (menus.length > 1) findings.push(['header', `menus: ${listLabels(menus)}`]);
  }

  /* Links repeat by their address, and the buttons of forms by their label. Two links in the text
     need both: a day's date and its "2 more" may open one page. */
  function isRepeat(first, second) {
    if (isInRow(first) && isInRow(second)) return false;
    const hasSameLabel = labelOf(first) === labelOf(second);
    const hasButton = first.matches('.btn') || second.matches('.btn');
    if (first.href && second.href) return first.href === second.href && (hasButton || hasSameLabel);
    const isOfPage = (control) => !isInRow(control) && !control.matches('summary');
    return isOfPage(first) && isOfPage(second) && hasSameLabel;
  }

  function checkRepeats() {
    /* Names in lists, figures and headings open their records, and navigation may agree with any link. */
    const isRecord = (control) => control.closest('.stat, li, tr, h2') && !control.matches('.btn');
    const isNavigation = (control) => control.closest('nav, .chip, .way-back, .form-footer > a');
    const controls = shown('a[href], .btn:not(.more > summary)').filter(
      (control) => labelOf(control) && !isRecord(control) && !isNavigation(control));
    const repeats = new Set();
    for (const [index, first] of controls.entries()) {
      const second = controls.slice(index + 1).find((other) => isRepeat(first, other));
      if (second) repeats.add(listLabels([first, second]));
    }
    for (const labels of repeats) findings.push(['repeat', labels]);
    const hasTabsBelow = shown('.tab-bar, .action-bar', document).some(
      (bar) => getComputedStyle(bar).position === 'fixed');
    /* The filing numbers, which link to the authorities, must stay. */
    if (hasTabsBelow && shown('footer a[href^="/"]', document).length) {
      findings.push(['footer', "the footer's links are above the tabs"]);
    }
  }

  checkPersonFields();
  checkPrimaryButtons();
  checkRepeats();
  if (isPhone) {
    checkRows();
    checkHeader();
  }
  return findings;
}
