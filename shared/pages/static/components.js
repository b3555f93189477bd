/* Progressive enhancements of templates/components/. Every component works without this script. */
(function () {
  "use strict";

  function all(selector, root) {
    return Array.prototype.slice.call((root || document).querySelectorAll(selector));
  }

  /* Every filter applies itself. While keys browse a list or type a date, Enter or leaving applies.
     The next page reopens the folded filters where the user was. A period's two days have a button. */
  var LAST_FILTER = "last-filter";
  all("select.chip, .filters .all-filters:not(.period-picker) :is(input, select)").forEach(function (control) {
    var initial = state(), isTyping = false;
    function state() { return control.value + " " + control.checked; }
    function apply(next) {
      if (state() === initial) { return; }
      initial = state();
      if (control.closest(".all-filters")) { window.sessionStorage.setItem(LAST_FILTER, (next || control).id); }
      control.form.dispatchEvent(new Event("sent", { bubbles: true })); /* for working.js */
      control.form.submit();
    }
    control.addEventListener("pointerdown", function () { isTyping = false; });
    control.addEventListener("keydown", function (event) {
      isTyping = event.key !== "Enter" && event.key !== " ";
      if (event.key === "Enter" && !event.isComposing) { apply(); }
    });
    control.addEventListener("change", function () { if (!isTyping) { apply(); } });
    control.addEventListener("blur", function (event) { apply(event.relatedTarget); });
  });
  if (document.querySelector(".all-filters")) {
    var lastFilter = document.getElementById(window.sessionStorage.getItem(LAST_FILTER));
    window.sessionStorage.removeItem(LAST_FILTER);
    if (lastFilter && lastFilter.closest(".all-filters")) {
      lastFilter.closest(".all-filters").open = true;
      lastFilter.focus();
    }
  }
  all(".filters [data-apply]").forEach(function (button) { button.hidden = true; });

  /* A line such as "Sat 2 Jan · Ye Shufen" wraps between its parts, and shows no dot where it wraps. */
  var DOTTED = ".item-detail, .page-subtitle, .stat-note, .muted, .hero > p, .details dd, .fact-rows div";
  function hideDotsAtEdges(line) {
    all(".dot", line).forEach(function (dot) {
      var next = dot.parentNode.nextElementSibling;
      dot.classList.toggle("ends-line", !next || next.offsetTop > dot.offsetTop + dot.offsetHeight / 2);
    });
  }
  function addSpan(parent, className) {
    var span = parent.appendChild(document.createElement("span"));
    span.className = className;
    return span;
  }
  function hasDot(node) { return node.nodeType === Node.TEXT_NODE && /\s·\s/.test(node.data); }
  function splitIntoParts(line) {
    var nodes = Array.prototype.slice.call(line.childNodes), part = addSpan(line, "part");
    nodes.forEach(function (node) {
      if (!hasDot(node)) { part.appendChild(node); return; }
      node.data.split(/\s+·\s+/).forEach(function (text, index) {
        if (index > 0) {
          addSpan(part, "dot").textContent = " ·";
          line.append(" ");
          part = addSpan(line, "part");
        }
        part.append(text);
      });
      node.remove();
    });
  }
  if (window.ResizeObserver) {
    var dottedLines = new ResizeObserver(function (entries) {
      entries.forEach(function (entry) { hideDotsAtEdges(entry.target); });
    });
    var arrangeDots = function () {
      all(DOTTED).filter(function (line) {
        if (!Array.prototype.some.call(line.childNodes, hasDot) || line.querySelector("div, p, ul, br, summary")) { return false; }
        var look = window.getComputedStyle(line);
        return look.whiteSpace === "normal" && !/flex|grid/.test(look.display);
      }).forEach(function (line) {
        splitIntoParts(line);
        dottedLines.observe(line.closest("div, p, dd, td, th, li") || line);  // an inline element reports no size
      });
    };
    arrangeDots();
    new MutationObserver(arrangeDots).observe(document.body, { childList: true, subtree: true });
  }

  /* Show a table's bulk actions while rows are selected. */
  all(".bulk").forEach(function (bar) {
    var box = bar.closest(".box"), rows = all("tbody .select input", box);
    var toggle = box.querySelector("thead .select input"), count = bar.querySelector(".bulk-count");
    function update() {
      var selected = rows.filter(function (row) { return row.checked; }).length;
      bar.hidden = !selected && !bar.hasAttribute("data-always");
      count.textContent = count.getAttribute("data-text").replace("{n}", selected).replace("{of}", rows.length);
      if (toggle) {
        toggle.checked = selected > 0 && selected === rows.length;
        toggle.indeterminate = selected > 0 && selected < rows.length;
      }
    }
    if (toggle) { toggle.hidden = false; }
    box.addEventListener("change", function (event) {
      if (event.target === toggle) {
        rows.forEach(function (row) { row.checked = toggle.checked; });
      }
      update();
    });
    window.addEventListener("pageshow", update);
    update();
  });

  /* A row that scrolls sideways shows its current entry, and marks the sides that have more.
     Until it is scrolled, it shows only whole entries. */
  all(".tabs > ul, .views > ul, .chip-row, .chips").forEach(function (row) {
    var ARROW_WIDTH = 36, SLACK = 6;
    var current = row.querySelector("[aria-current], .chip.on"), restingAt = 0;
    function hideCutEntries() {
      var frame = row.getBoundingClientRect(), isResting = row.scrollLeft === restingAt;
      var hasLeft = row.classList.contains("scrolls-left"), hasRight = row.classList.contains("scrolls-right");
      Array.prototype.forEach.call(row.children, function (entry) {
        var box = entry.getBoundingClientRect();
        var isCutLeft = hasLeft && box.left < frame.left + ARROW_WIDTH / 2;
        var isCutRight = hasRight && box.right > frame.right - ARROW_WIDTH / 2;
        var isNeeded = entry.contains(current) || entry.matches(".on") || box.width > frame.width / 2;
        entry.classList.toggle("cut-off", isResting && !isNeeded && (isCutLeft || isCutRight));
      });
    }
    function markSides() {
      row.classList.toggle("scrolls-left", row.scrollLeft > SLACK);
      row.classList.toggle("scrolls-right", row.scrollWidth - row.clientWidth - row.scrollLeft > SLACK);
      hideCutEntries();
    }
    function showCurrent() {
      row.classList.remove("scrolls-left", "scrolls-right");
      if (current) {
        var isInSightAtStart = current.offsetLeft + current.offsetWidth <= row.clientWidth - ARROW_WIDTH;
        row.scrollLeft = isInSightAtStart ? 0 : current.offsetLeft - (row.clientWidth - current.offsetWidth) / 2;
      }
      restingAt = row.scrollLeft;
      markSides();
    }
    row.addEventListener("scroll", markSides);
    if (window.ResizeObserver) { new ResizeObserver(showCurrent).observe(row); }
    showCurrent();
  });

  /* A file field speaks the page's language, not the browser's. A script that sets its files fires "input". */
  all(".file-field").forEach(function (field) {
    var input = field.querySelector("input");
    function update() {
      var names = Array.prototype.map.call(input.files, function (file) { return file.name; }).join(", ");
      field.setAttribute("data-text", names || field.getAttribute("data-prompt"));
      field.classList.toggle("has-file", names !== "");
    }
    /* The page's own listener may upload the files and empty the field. */
    input.addEventListener("change", function () { window.setTimeout(update, 0); });
    input.addEventListener("input", update);
    window.addEventListener("pageshow", update);
    update();
  });

  /* A browser cannot point at a field that it refuses while the field is folded away. */
  document.addEventListener("invalid", function (event) {
    all("details").forEach(function (fold) { if (fold.contains(event.target)) { fold.open = true; } });
  }, true);

  /* A confirmation may open below the screen's edge, or behind the bottom menu. */
  all(".ask-once > summary").forEach(function (summary) {
    summary.addEventListener("click", function () {
      window.setTimeout(function () { summary.parentNode.scrollIntoView({ block: "nearest" }); }, 0);
    });
  });

  /* A confirmation's Cancel button closes it. */
  all(".ask-once [data-cancel]").forEach(function (button) { button.hidden = false; });
  document.addEventListener("click", function (event) {
    var confirmation = event.target.matches("[data-cancel]") && event.target.closest(".ask-once");
    if (confirmation) {
      confirmation.open = false;
      confirmation.querySelector("summary").focus();
    }
  });

  /* A More menu or period picker closes on Escape, on a click elsewhere, and when the focus moves on. */
  function closeOtherMenus(event) {
    all(".more[open], .period-picker[open]").forEach(function (menu) {
      var floats = window.getComputedStyle(menu.lastElementChild).position === "absolute";
      if (floats && !menu.contains(event.target)) { menu.open = false; }
    });
  }
  document.addEventListener("click", closeOtherMenus);
  document.addEventListener("focusin", closeOtherMenus);

  document.addEventListener("keydown", function (event) {
    if (event.isComposing || !event.target.closest) { return; }
    var menu = event.key === "Escape" && event.target.closest(".more[open], .period-picker[open]");
    if (menu && !event.target.closest(".ask-once[open]")) {
      menu.open = false;
      menu.querySelector("summary").focus();
    }
    /* "/" and Ctrl+K go to the office's search box. */
    var search = document.getElementById("everything");
    var isTyping = event.target.closest("input, textarea, select, [contenteditable]");
    var hasModifier = event.ctrlKey || event.metaKey;
    if (search && (hasModifier ? event.key === "k" : event.key === "/" && !isTyping)) {
      event.preventDefault();
      search.focus();
      search.select();
    }
  }, true);

  /* The Clipboard API is missing over plain HTTP and in some versions of WeChat. */
  all("[data-copy]").forEach(function (button) {
    button.hidden = false;
    button.addEventListener("click", function () {
      var source = document.createElement("textarea");
      source.className = "visually-hidden";
      source.readOnly = true;
      source.value = button.getAttribute("data-copy");
      button.after(source);
      source.select();
      source.setSelectionRange(0, source.value.length);
      button.textContent = button.getAttribute(document.execCommand("copy") ? "data-copied" : "data-failed");
      source.remove();
      button.focus();
    });
  });

  all("[data-print]").forEach(function (button) {
    button.hidden = false;
    button.addEventListener("click", function () { window.print(); });
  });

  /* On a phone, a header or a selection bar shows one action, and moves the others into its More menu. */
  var phone = window.matchMedia("screen and (max-width: 767px)");
  function createMenu(label) {
    var menu = document.createElement("details");
    menu.className = "more";
    menu.innerHTML = '<summary class="btn btn-outline-secondary"><svg class="icon" viewBox="0 0 16 16" aria-hidden="true">' +
      '<path fill="none" stroke="currentColor" d="m2 5 6 6 6-6"/></svg></summary><div class="more-items"></div>';
    menu.firstChild.prepend(label);
    return menu;
  }
  all(".page-actions, .bulk").forEach(function (bar) {
    var actions = all(":scope > :is(.btn, .one-button, .ask-once):not([hidden])", bar), moved = [];
    if (actions.length < 2) { return; }
    var menu = bar.querySelector(":scope > .more") || createMenu(bar.dataset.more || document.currentScript.dataset.more);
    var items = menu.querySelector(".more-items"), isSpare = !menu.parentNode;
    function isPrimary(action) { return action.matches(".btn-primary, .one-button:has(.btn-primary)"); }
    function arrange() {
      moved.splice(0).forEach(function (entry) { entry.place.replaceWith(entry.action); });
      if (isSpare) { menu.remove(); }
      var shown = actions.filter(function (action) { return window.getComputedStyle(action).display !== "none"; });
      if (!phone.matches || shown.length < 2) { return; }
      /* A header ends with its main action, and a selection bar starts with it. */
      var isHeader = bar.matches(".page-actions"), firstItem = items.firstChild;
      var main = shown.find(isPrimary) || shown[isHeader ? shown.length - 1 : 0];
      shown.filter(function (action) { return action !== main; }).forEach(function (action) {
        var place = bar.insertBefore(document.createTextNode(""), action);
        moved.push({ action: items.insertBefore(action, firstItem), place: place });
        if (action.open) { menu.open = true; }  // a form that came back refused
      });
      if (!isSpare) { return; }
      menu.querySelector("summary").classList.toggle("btn-sm", !isHeader);
      bar.insertBefore(menu, isHeader ? main : null);
    }
    phone.addListener(arrange);
    arrange();
  });
})();
