/* Keep a list's rows short on a phone: a title with its state, then one or two facts. A button
   unfolds the rest of a row. Without this script, and on paper, a row shows everything. */
(function () {
  "use strict";

  var MAX_LINES = 3, MAX_FACTS = 2, MIN_ROWS_TO_SHARE = 3;
  var GAP_REMS = 0.75, TOGGLE_PX = 24, MIN_SHORTENED_PX = 80;
  var URGENT = "button, input, select, summary, .btn, .badge-warning, .badge-danger";
  var MARKS = ["foldable", "unfolded", "folded-away", "shortened", "next-fact", "clamped"];
  var isLargeText = document.documentElement.matches(".large");  // cut short, it would leave too few words
  var toggleLabel = document.currentScript.getAttribute("data-unfold");

  function all(selector, root) { return Array.from(root.querySelectorAll(selector)); }
  function mark(name, elements) { elements.forEach(function (element) { element.classList.add(name); }); }
  function textOf(element) { return element.textContent.trim(); }
  function widthOf(element) { return Math.ceil(element.getBoundingClientRect().width); }
  function hasFigure(text) { return /\d/.test(text); }
  /* A detail's lines are a little lower than its title's, and a line with a badge is a little higher. */
  function countLines(element) {
    return Math.ceil(element.offsetHeight / parseFloat(getComputedStyle(element).lineHeight) - 0.3);
  }

  /* Drop the labels that words do not need: 王秀英 and 2/20人 speak for themselves, but 3 and 是 do not. */
  function dropLabels(table) {
    all("td[data-label]", table).forEach(function (cell) {
      var text = textOf(cell), isHeadcount = /\d(人|人次| people| attended)$/.test(text);
      var needsLabel = (hasFigure(text) && !isHeadcount) || hasFigure(cell.dataset.label) || /^([是否有无]|Yes|No|None)$/.test(text);
      if (!needsLabel) { cell.setAttribute("data-plain", ""); }
    });
  }

  /* Mark the words that all rows share, such as the user's own organisation or a green "Active". */
  function markSharedValues(rows) {
    var records = rows.filter(function (row) { return row.querySelector("th"); });
    if (records.length < MIN_ROWS_TO_SHARE) { return; }
    all("td[data-label]", records[0]).forEach(function (first) {
      var cells = records.map(function (row) { return row.cells[first.cellIndex]; });
      var isShared = cells.every(function (cell) { return cell && textOf(cell) === textOf(first); });
      if (!isShared || hasFigure(textOf(first)) || first.querySelector("a, .badge:not(.badge-success), " + URGENT)) { return; }
      cells.forEach(function (cell) {
        cell.setAttribute("data-minor", "");
        mark("default-state", all(".badge", cell));
      });
    });
  }

  /* Warnings, controls and links always show. Then come the first value, figures and dates, and the rest. */
  function rankOf(cell, index) {
    if (cell.querySelector(URGENT)) { return 0; }
    if (cell.querySelector("a")) { return 1; }
    if (index === 0) { return 2; }
    return hasFigure(textOf(cell)) ? 3 : 4;
  }

  /* Choose a table row's facts. It only measures, so that a long table is laid out once. */
  function planFacts(row, gap) {
    var style = getComputedStyle(row), plan = { facts: [], shortened: [], away: [] };
    var room = row.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - TOGGLE_PX + gap;
    var cells = all("td[data-label]:not(.folded-away)", row).filter(function (cell) {
      var look = getComputedStyle(cell);
      return look.order === "0" && look.flexBasis === "auto" && widthOf(cell);
    });
    var needed = cells.reduce(function (sum, cell) { return sum + widthOf(cell) + gap; }, 0);
    var isCrowded = needed > room;
    cells.map(function (cell, index) { return { cell: cell, rank: rankOf(cell, index) }; })
      .sort(function (a, b) { return a.rank - b.rank; })
      .forEach(function (value) {
        var cell = value.cell, note = isCrowded && value.rank && cell.querySelector(".d-md-block, .item-detail");
        var width = widthOf(cell) - (note ? widthOf(note) : 0) + gap;
        var canShorten = room >= MIN_SHORTENED_PX && (value.rank <= 2 || !plan.facts.length);
        var hasPlace = plan.facts.length < MAX_FACTS && (width <= room || canShorten);
        if (value.rank > 1 && !hasPlace) { plan.away.push(cell); return; }
        if (value.rank && width > room) { plan.shortened.push(cell); }
        if (note) { plan.away.push(note); }
        plan.facts.push(cell);
        room -= width;
      });
    plan.facts.sort(function (a, b) { return a.cellIndex - b.cellIndex; });
    plan.isOnOneLine = room >= 0 || plan.shortened.length > 0;
    return plan;
  }

  /* Fold a table's surplus values away, and return the rows that have more to show. */
  function foldValues(rows) {
    var gap = GAP_REMS * parseFloat(getComputedStyle(document.documentElement).fontSize);
    function isBlank(cell) { return /^[–—]?$/.test(textOf(cell)) && !cell.querySelector(URGENT); }
    rows.forEach(function (row) {
      mark("folded-away", all("td[data-label]", row).filter(function (cell) { return isBlank(cell) || cell.matches("[data-minor]"); }));
    });
    var plans = rows.map(function (row) { return planFacts(row, gap); });
    return rows.filter(function (row, index) {
      var plan = plans[index];
      mark("folded-away", plan.away);
      mark("shortened", plan.shortened);
      mark("next-fact", plan.isOnOneLine ? plan.facts.slice(1) : []);
      return plan.shortened.length || !all(".folded-away", row).every(isBlank);
    });
  }

  /* Return the texts to cut short in a row that is too high, each with the lines that are left for it.
     An item's body gives way before its title does. */
  function planClamps(row) {
    var title = row.querySelector(":scope > th, :scope > .item-text"), body = row.querySelector(":scope > .item-body");
    if (!title || isLargeText) { return []; }
    var bottom = title.getBoundingClientRect().bottom, room = MAX_LINES, clamps = [];
    Array.from(row.children).map(function (part) { return part.getBoundingClientRect(); })
      .sort(function (a, b) { return a.top - b.top; })
      .forEach(function (box) {
        if (box.height > 1 && box.top >= bottom - 1) { room -= 1; bottom = box.bottom; }
      });
    function clamp(text, lines) {
      if (text && countLines(text) > lines && !text.querySelector(URGENT)) { clamps.push({ text: text, lines: lines }); }
    }
    clamp(title, Math.max(room, 1));
    clamp(body, Math.max(room - countLines(title), 0) + 1);
    return clamps;
  }

  function isTooHigh(row) { return planClamps(row).length > 0; }

  function clampTexts(rows) {
    rows.flatMap(planClamps).forEach(function (clamp) {
      clamp.text.classList.add("clamped");
      clamp.text.style.setProperty("--lines", clamp.lines);
    });
  }

  function addToggle(row) {
    var toggle = document.createElement("button");
    toggle.type = "button";
    toggle.className = "unfold";
    toggle.setAttribute("aria-label", toggleLabel);
    toggle.setAttribute("aria-expanded", "false");
    toggle.addEventListener("click", function () {
      toggle.setAttribute("aria-expanded", row.classList.toggle("unfolded"));
    });
    (row.cells ? row.querySelector("th") || row.lastElementChild : row).appendChild(toggle);
  }

  function unfoldAll(list) {
    all(".unfold", list).forEach(function (toggle) { toggle.remove(); });
    MARKS.forEach(function (name) {
      all("." + name, list).forEach(function (element) { element.classList.remove(name); });
    });
  }

  function foldTable(table) {
    var rows = all("tbody > tr", table);
    dropLabels(table);
    markSharedValues(rows);
    var folded = foldValues(rows);
    if (!folded.length && !rows.some(isTooHigh)) { return; }
    /* Every row leaves room for the button, so that the states stay in line. */
    mark("foldable", rows);
    clampTexts(rows);
    rows.filter(function (row) { return folded.includes(row) || row.querySelector(".clamped"); }).forEach(addToggle);
  }

  /* An item that leads to no record may be an explanation, which stays whole unless its list is brief. */
  function foldItems(list) {
    var rows = all(":scope > .item", list).filter(function (row) {
      return (list.matches(".brief") || row.querySelector("a.item-title")) && isTooHigh(row);
    });
    mark("foldable", rows);
    rows.forEach(addToggle);
    clampTexts(rows);
  }

  all("table.brief:not(.comparison), .items", document).forEach(function (list) {
    var foldRows = list.matches("table") ? foldTable : foldItems;
    var foldedFor = 0;
    function fold() {
      if (list.clientWidth === foldedFor) { return; }
      foldedFor = list.clientWidth;
      unfoldAll(list);
      if (window.matchMedia("screen and (max-width: 767px)").matches) { foldRows(list); }
    }
    /* The width also changes when a tab or a folded section reveals the list. */
    if (window.ResizeObserver) { new ResizeObserver(function () { window.requestAnimationFrame(fold); }).observe(list); }
    fold();
  });
})();
