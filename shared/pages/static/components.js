/* Progressive enhancements of templates/components/. Every component works without this script. */
(function () {
  "use strict";

  function all(selector, root) {
    return Array.prototype.slice.call((root || document).querySelectorAll(selector));
  }

  /* A filter chip applies itself. Arrow keys only browse its options; Enter or leaving applies. */
  all("select.chip").forEach(function (chip) {
    var initial = chip.value, isBrowsing = false;
    function apply() {
      if (chip.value !== initial) { chip.form.submit(); }
    }
    chip.addEventListener("pointerdown", function () { isBrowsing = false; });
    chip.addEventListener("keydown", function (event) {
      isBrowsing = event.key !== "Enter";
      if (!isBrowsing) { apply(); }
    });
    chip.addEventListener("change", function () { if (!isBrowsing) { apply(); } });
    chip.addEventListener("blur", apply);
  });
  all(".filters [data-apply]").forEach(function (button) { button.hidden = true; });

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

  /* A row that scrolls sideways shows its current entry, and marks the sides that have more. */
  all(".tabs > ul, .views > ul, .chip-row").forEach(function (row) {
    var ARROW_WIDTH = 36, SLACK = 6;
    var current = row.querySelector("[aria-current], .chip.on");
    function markSides() {
      row.classList.toggle("scrolls-left", row.scrollLeft > SLACK);
      row.classList.toggle("scrolls-right", row.scrollWidth - row.clientWidth - row.scrollLeft > SLACK);
    }
    function showCurrent() {
      row.classList.remove("scrolls-left", "scrolls-right");
      if (current && current.offsetLeft + current.offsetWidth > row.clientWidth - ARROW_WIDTH) {
        row.scrollLeft = current.offsetLeft - (row.clientWidth - current.offsetWidth) / 2;
      }
      markSides();
    }
    row.addEventListener("scroll", markSides);
    if (window.ResizeObserver) { new ResizeObserver(showCurrent).observe(row); }
    showCurrent();
  });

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

  /* A More menu closes on Escape, on a click elsewhere, and when the focus moves on. */
  function closeOtherMenus(event) {
    all(".more[open]").forEach(function (menu) {
      var floats = window.getComputedStyle(menu.lastElementChild).position === "absolute";
      if (floats && !menu.contains(event.target)) { menu.open = false; }
    });
  }
  document.addEventListener("click", closeOtherMenus);
  document.addEventListener("focusin", closeOtherMenus);

  document.addEventListener("keydown", function (event) {
    if (event.isComposing || !event.target.closest) { return; }
    var menu = event.key === "Escape" && event.target.closest(".more[open]");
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
})();
