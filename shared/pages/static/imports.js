/* Progressive enhancements of an import's review: editing a cell in place, and keeping one's place. */
(function () {
  "use strict";
  var form = document.getElementById("review");
  if (!form) { return; }
  var STORAGE_KEY = "import-review";
  var STEPS = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] };
  var frame = form.querySelector(".sheet-frame");
  var saveButton = document.getElementById("save");
  var bar = document.querySelector(".import-bar");
  var barButton = bar.querySelector(".btn");
  var status = bar.querySelector(".open-work");
  var ticks = all("input[type=checkbox]", bar);
  var readings = document.getElementById("readings");
  var unchanged = { label: barButton.textContent, isDisabled: barButton.disabled, status: status.cloneNode(true) };
  var lastCell = null;

  function all(selector, root) {
    return Array.prototype.slice.call(root.querySelectorAll(selector));
  }

  /* While something is unsaved, the bar's button saves it, because an import would ignore it. */
  function isChanged(field) {
    if (field.options) { return all("option", field).some(function (option) { return option.selected !== option.defaultSelected; }); }
    return field.type === "checkbox" ? field.checked !== field.defaultChecked : field.value !== field.defaultValue;
  }
  function hasChanges() {
    return all("input[name]:not([type=hidden]), select, textarea", form).some(isChanged);
  }
  function updateBar() {
    if (!barButton.hasAttribute("data-save")) { return; }
    var isUnsaved = hasChanges();
    if (isUnsaved === (barButton.getAttribute("form") === "review")) { return; }
    barButton.textContent = isUnsaved ? barButton.getAttribute("data-save") : unchanged.label;
    barButton.disabled = !isUnsaved && unchanged.isDisabled;
    status.textContent = isUnsaved ? status.getAttribute("data-unsaved") : "";
    if (isUnsaved) {
      barButton.setAttribute("form", "review");
    } else {
      barButton.removeAttribute("form");
      status.append.apply(status, Array.prototype.slice.call(unchanged.status.cloneNode(true).childNodes));
    }
  }
  form.addEventListener("input", updateBar);
  all(".tabs a", form).forEach(function (link) {
    link.addEventListener("click", function (event) {
      if (!hasChanges()) { return; }
      event.preventDefault();
      saveButton.name = "go";
      saveButton.value = link.search.slice(1);
      saveButton.click();
    });
  });

  all(".folds > details > summary, .other-answers > summary", form).forEach(function (summary) {
    summary.addEventListener("click", function () {
      window.setTimeout(function () { summary.parentNode.scrollIntoView({ block: "nearest" }); }, 0);
    });
  });

  /* The second click of a double click would answer the next question, which appears in the same place. */
  form.addEventListener("click", function (event) {
    if (event.detail > 1 && event.target.closest("button")) { event.preventDefault(); }
  });

  /* A shadow beside the results shows that further columns lie under them. */
  function markHiddenColumns() {
    frame.classList.toggle("has-more-columns", frame.scrollWidth - frame.clientWidth - frame.scrollLeft > 1);
  }
  frame.addEventListener("scroll", markHiddenColumns);
  if (window.ResizeObserver) { new ResizeObserver(markHiddenColumns).observe(frame.firstElementChild); }

  /* On a phone, the results would cover names that stand behind other columns. */
  var namesHeading = frame.querySelector("thead .pinned");
  var resultsHeading = frame.querySelector("thead .status");
  if (namesHeading && namesHeading.getBoundingClientRect().right > resultsHeading.getBoundingClientRect().left) {
    frame.scrollLeft = namesHeading.offsetLeft;
  }

  /* The names are pinned beside the row numbers, which are wider in a long sheet. */
  var corner = frame.querySelector("thead th");
  frame.style.setProperty("--numbers", corner.getBoundingClientRect().width + "px");

  /* One of the declarations is needed, which the browser can ask for without a round trip. */
  function requireDeclaration() {
    if (Number(bar.getAttribute("data-required"))) {
      ticks[0].required = !ticks.some(function (tick) { return tick.checked; });
    }
  }
  bar.addEventListener("change", requireDeclaration);

  /* A heading's menu applies itself. Arrow keys only browse its options, and Enter applies. */
  all(".meaning", frame).forEach(function (menu) {
    var isBrowsing = false;
    menu.addEventListener("pointerdown", function () { isBrowsing = false; });
    menu.addEventListener("keydown", function (event) {
      isBrowsing = event.key !== "Enter";
      if (!isBrowsing && isChanged(menu)) { saveButton.click(); }
    });
    menu.addEventListener("change", function () { if (!isBrowsing) { saveButton.click(); } });
  });

  /* The cells are one tab stop. Arrow keys move, Enter or F2 edits, Tab edits the next, Enter saves and Escape cancels. */
  var cells = all("td[data-name]", frame);
  var tabStop = cells[0];
  cells.forEach(function (cell) { cell.tabIndex = cell === tabStop ? 0 : -1; });
  document.getElementById("edit-hint").hidden = !cells.length;

  function openCell(cell) {
    var value = cell.getAttribute("data-value") || "";
    var input = document.createElement(value.indexOf("\n") < 0 ? "input" : "textarea");
    var text = cell.firstElementChild;
    input.className = "form-control form-control-sm";
    input.name = cell.getAttribute("data-name");
    input.defaultValue = value;
    input.placeholder = value ? "" : text.textContent;
    input.setAttribute("aria-label", cell.getAttribute("data-address"));
    if (cell.hasAttribute("data-masked")) { input.title = frame.getAttribute("data-masked-hint"); }
    function closeIfUnchanged() {
      if (isChanged(input) || !input.parentNode) { return; }
      input.removeEventListener("blur", closeIfUnchanged);
      input.replaceWith(text);
      updateBar();
    }
    input.addEventListener("blur", closeIfUnchanged);
    input.addEventListener("keydown", function (event) {
      if (event.key === "Tab" && !event.isComposing) { editNext(event); }
      var isLeaving = event.key === "Escape" || (event.key === "Enter" && !hasChanges() && input.tagName === "INPUT");
      if (!isLeaving || event.isComposing) { return; }
      event.preventDefault();
      event.stopPropagation();
      input.value = input.defaultValue;
      cell.focus();
    });
    text.replaceWith(input);
    input.focus();
    input.select();
  }
  function focusCell(cell, options) {
    (cell.querySelector(".form-control") || cell).focus(options);
  }
  function editNext(event) {
    var editable = all("tbody tr[id] > td", frame).filter(function (cell) {
      return cell.hasAttribute("data-name") || cell.querySelector(".form-control");
    });
    var next = editable[editable.indexOf(event.target.closest("td")) + (event.shiftKey ? -1 : 1)];
    if (!next) { return; }
    event.preventDefault();
    if (next.querySelector(".form-control")) { focusCell(next); } else { openCell(next); }
  }
  function neighbour(cell, step) {
    var rows = all("tbody tr[id]", frame);
    var row = rows[rows.indexOf(cell.parentNode) + step[0]];
    var next = row && row.cells[Math.min(cell.cellIndex + step[1], row.cells.length - 3)];
    return next && next.matches("td") ? next : null;
  }
  frame.addEventListener("click", function (event) {
    var cell = event.target.closest("td[data-name]");
    if (cell && !cell.querySelector(".form-control")) { openCell(cell); }
  });
  frame.addEventListener("focusin", function (event) {
    var cell = event.target.closest("tr[id] > td");
    lastCell = cell;
    if (cell && cell.hasAttribute("data-name")) {
      tabStop.tabIndex = -1;
      tabStop = cell;
      tabStop.tabIndex = 0;
    }
  });
  frame.addEventListener("keydown", function (event) {
    var cell = event.target.closest("tr[id] > td");
    var step = STEPS[event.key];
    if (!cell || event.isComposing || event.target.matches("textarea, button")) { return; }
    if (step && (event.target === cell || step[0])) {
      var next = neighbour(cell, step);
      event.preventDefault();
      if (next) { focusCell(next); }
    } else if (event.target === cell && (event.key === "Enter" || event.key === "F2")) {
      event.preventDefault();
      if (cell.querySelector(".form-control")) { focusCell(cell); } else { openCell(cell); }
    }
  });

  /* Each change loads a new preview. It opens where this one stood, with the ticks that she set. */
  form.addEventListener("submit", function (event) {
    var button = event.submitter;
    var isInPlace = !button || !(button.name === "go" || button.closest(".review-panel"));
    var state = {
      file: bar.getAttribute("data-file"),
      ticked: ticks.filter(function (tick) { return tick.checked; }).map(function (tick) { return tick.name; }),
      readings: readings.checked,
      scroll: isInPlace && [window.scrollY, frame.scrollLeft, frame.scrollTop],
      cell: isInPlace && lastCell && [lastCell.parentNode.id, lastCell.cellIndex]
    };
    try { window.sessionStorage.setItem(STORAGE_KEY, JSON.stringify(state)); } catch (blocked) { /* the URL's anchor remains */ }
  });
  function takeState() {
    try {
      var state = JSON.parse(window.sessionStorage.getItem(STORAGE_KEY));
      window.sessionStorage.removeItem(STORAGE_KEY);
      return state && state.file === bar.getAttribute("data-file") ? state : null;
    } catch (blocked) { return null; }
  }
  function restorePlace(state) {
    var row = state.cell && document.getElementById(state.cell[0]);
    if (row && row.cells[state.cell[1]]) { focusCell(row.cells[state.cell[1]], { preventScroll: true }); }
    window.scrollTo({ top: state.scroll[0], behavior: "instant" });
    frame.scrollTo(state.scroll[1], state.scroll[2]);
  }
  /* Scroll by whole columns, and no further than the cell needs. */
  function revealColumn(cell) {
    var needed = cell.offsetLeft + cell.offsetWidth + frame.querySelector(".status").offsetWidth - frame.clientWidth;
    if (needed <= 0) { return; }
    var headings = all("thead th:not(:first-child, .status)", frame).filter(function (heading) { return heading.offsetWidth; });
    var covered = window.getComputedStyle(corner).left === "auto" ? 0 : corner.offsetWidth;
    var stop = 0;
    headings.forEach(function (heading) {
      if (stop < needed && heading.offsetLeft <= cell.offsetLeft) { stop = heading.offsetLeft - covered; }
      if (heading.classList.contains("pinned")) { covered += heading.offsetWidth; }
    });
    var last = headings[headings.length - 1];
    var lacking = stop - (frame.scrollWidth - frame.clientWidth);
    if (lacking > 0) { last.style.minWidth = last.offsetWidth + lacking + "px"; }
    frame.scrollLeft = stop;
  }
  /* Bring the first cell that needs attention into the frame, without moving the page. */
  function revealOpenCell() {
    var cell = frame.querySelector(".asked, .wrong-cell");
    if (!cell || /^#row-/.test(window.location.hash)) { return; }
    revealColumn(cell);
    var above = cell.parentNode.previousElementSibling || cell.parentNode;
    if (cell.offsetTop + cell.offsetHeight > frame.clientHeight) { frame.scrollTop = above.offsetTop - frame.querySelector("thead").offsetHeight; }
  }
  /* Out of view, the readings would only make the rows tall. They wait until she asks for them. */
  var readingsHeading = frame.querySelector("thead .result");
  var visibleWidth = frame.clientWidth - frame.querySelector(".status").offsetWidth;
  if (readingsHeading.offsetLeft + readingsHeading.offsetWidth / 2 > visibleWidth) { readings.checked = false; }
  readings.addEventListener("change", function () {
    if (readings.checked) { frame.scrollLeft = frame.scrollWidth; }
  });
  var state = takeState();
  if (state) {
    ticks.forEach(function (tick) {
      tick.checked = state.ticked.indexOf(tick.name) >= 0;
      if (tick.checked && tick.closest("details")) { tick.closest("details").open = true; }
    });
    readings.checked = state.readings;
  }
  requireDeclaration();
  if (state && state.scroll && !document.getElementById("trouble")) {
    window.addEventListener("load", function () { restorePlace(state); });
  } else {
    revealOpenCell();
  }
})();
