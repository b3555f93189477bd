/* The review of a plan: repair it from selected text, and in place. Plain forms do the same. */
(function () {
  "use strict";
  var form = document.getElementById("review"), selected = null, isBusy = false;
  function find(selector) { return form.querySelector(selector); }
  function compact(text) { return text.replace(/\s/g, ""); }

  function isTracked(target) {
    var menu = target.querySelector("[name$='.measure']"), isChosen = menu.value && !menu.options[0].value;
    return isChosen || (!target.matches(".needs-choice") && target.querySelector("input:checked"));
  }

  /* Keep a target's box in step with its menu and with its item's box. */
  function syncTarget(field) {
    var target = field.closest(".proposed-target");
    if (field.matches("[name^='items.'][name$='.tick']:not(:checked)")) {
      field.closest(".plan-item").querySelectorAll(".proposed-target :checked[type=checkbox]").forEach(function (own) { own.click(); });
    }
    if (!target) { return; }
    var box = target.querySelector("[type=checkbox]"), menu = target.querySelector("[name$='.measure']");
    var item = target.parentNode.querySelector("[name^='items.'][type=checkbox]");
    if (field === menu && menu.value) { box.checked = true; }
    if (field === box && !box.checked && !menu.options[0].value) { menu.value = ""; }
    if (box.checked && item) { item.checked = true; }
  }

  function count() {
    var status = find("#ticked"), ticked = form.querySelectorAll("[name^='items.'][name$='.tick']:checked");
    var targets = Array.from(form.querySelectorAll(".proposed-target")), tracked = targets.filter(isTracked).length;
    status.textContent = status.dataset.text.replace("{items}", ticked.length)
      .replace("{tracked}", tracked).replace("{left}", targets.length - tracked);
  }

  /* Describe selected words by their text, and by how often the paragraph has had them so far. */
  function describe(before, words) {
    var wanted = compact(words), text = compact(before) + wanted, occurrence = 0;
    if (!wanted) { return null; }
    for (var at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) { occurrence += 1; }
    return { words: wanted, occurrence: occurrence };
  }

  function readSelection() {
    var selection = window.getSelection(), rows = [], before = "", words = "";
    if (!selection.rangeCount || selection.isCollapsed) { return null; }
    var range = selection.getRangeAt(0);
    form.querySelectorAll(".plan-words").forEach(function (text) {
      if (!range.intersectsNode(text)) { return; }
      var part = document.createRange();
      part.selectNodeContents(text);
      if (text.contains(range.endContainer)) { part.setEnd(range.endContainer, range.endOffset); }
      var upToEnd = part.toString();
      if (text.contains(range.startContainer)) { part.setStart(range.startContainer, range.startOffset); }
      var own = part.toString();
      if (!compact(own)) { return; }
      if (!rows.length) { before = upToEnd.slice(0, -own.length); }
      words += own;
      rows.push(text.parentNode);
    });
    return rows.length ? { rows: rows, excerpt: describe(before, words) } : null;
  }

  /* A tap on a button may clear the selection before its click arrives, so the bar lingers. */
  var selectionTimer;
  function showSelection(selection) { selected = selection; find("#selection").hidden = !selection; }
  document.addEventListener("selectionchange", function () {
    var selection = readSelection();
    window.clearTimeout(selectionTimer);
    if (selection) { showSelection(selection); return; }
    selectionTimer = window.setTimeout(function () {
      if (!find("#selection:focus-within")) { showSelection(null); }
    }, 400);
  });

  /* Post the form and pass on the response's element with that id. Nothing can be typed meanwhile. */
  function post(fields, id, use) {
    var body = new URLSearchParams(new FormData(form));
    Object.keys(fields).forEach(function (name) { body.set(name, fields[name]); });
    body.set("shown", Array.from(form.querySelectorAll(".plan-passage"), function (passage) { return passage.dataset.digest; }).join(" "));
    function setBusy(busy) { isBusy = busy; document.body.classList.toggle("plan-busy", busy); }
    setBusy(true);
    find("#offline").hidden = true;
    fetch(window.location.pathname, { method: "POST", body: body }).then(function (response) {
      return response.text().then(function (html) {
        var page = new DOMParser().parseFromString(html, "text/html");
        setBusy(false);
        if (page.getElementById(id)) { use(page.getElementById(id)); }
        else if (page.getElementById("review")) { replaceForm(page.getElementById("review")); }
        else if (response.redirected && /^\/desk\/plan/.test(new URL(response.url).pathname)) { window.location.reload(); }
        else { throw new Error(response.status); }
      });
    }).catch(function () { setBusy(false); find("#offline").hidden = false; });
  }

  function closeTools() {
    var opener = find("[name=open][aria-expanded=true]");
    if (opener) { opener.setAttribute("aria-expanded", "false"); }
    if (find("#tools")) { find("#tools").remove(); }
    return opener;
  }

  function prepareTools() {
    var label = find("#tools label[data-text]");
    if (label) { label.textContent = label.dataset.text; }
  }

  function toggleTools(button) {
    if (closeTools() === button) { return; }
    post({ open: button.value, only_panel: "1" }, "tools", function (panel) {
      var subject = document.getElementById(button.value);
      subject.insertBefore(panel, subject.querySelector(".proposed-target"));
      button.setAttribute("aria-expanded", "true");
      prepareTools();
      panel.focus({ preventScroll: true });
      panel.scrollIntoView({ block: "nearest", behavior: "instant" });
    });
  }

  /* Leave alone the children that stay, because laying out thousands of fields again is slow. */
  function setChildren(parent, children) {
    var staying = new Set(children);
    Array.from(parent.children).forEach(function (child) { if (!staying.has(child)) { child.remove(); } });
    var next = parent.firstElementChild;
    children.forEach(function (child) {
      if (child === next) { next = next.nextElementSibling; } else { parent.insertBefore(child, next); }
    });
  }

  /* Show the repaired review, with the paragraph that the user was at in the same place. */
  function replaceForm(latest, anchor) {
    var top = anchor && anchor.getBoundingClientRect().top, scrolled = window.scrollY;
    var trouble = document.getElementById("trouble");
    if (trouble) { trouble.remove(); }
    closeTools();
    window.getSelection().removeAllRanges();
    var list = find(".plan-blocks"), latestList = latest.querySelector(".plan-blocks"), shown = {};
    var card = list.closest("#review > *");
    Array.from(list.children).forEach(function (passage) { shown[passage.dataset.digest] = passage; });
    /* An unchanged passage arrives empty. */
    setChildren(list, Array.from(latestList.children, function (row) { return row.firstElementChild ? row : shown[row.dataset.digest]; }));
    setChildren(form, Array.from(latest.children, function (part) { return part.contains(latestList) ? card : part; }));
    selected = null;
    var same = anchor && document.getElementById(anchor.id), message = find("[autofocus]");
    var shift = same && same.offsetParent && same.getBoundingClientRect().top - top;
    window.scrollTo({ top: typeof shift === "number" ? window.scrollY + shift : scrolled, behavior: "instant" });
    if (message) {
      message.focus({ preventScroll: true });
      message.scrollIntoView({ block: "nearest", behavior: "instant" });
    }
    prepareTools();
    count();
  }

  function repair(button) {
    var request = new URLSearchParams(button.value), area = find("#f-words"), excerpt = null;
    var passage = button.closest(".plan-passage");
    var anchor = button.closest(".plan-row") || (passage && passage.querySelector(".plan-row"));
    if (button.closest("#selection")) {
      anchor = selected.rows[request.get("action") === "end_here" ? selected.rows.length - 1 : 0];
      request.set("block_id", anchor.id.replace("block-", ""));
      excerpt = selected.excerpt;
      closeTools();
    } else if (area && button.closest("#tools")) {
      excerpt = describe(area.value.slice(0, area.selectionStart), area.value.slice(area.selectionStart, area.selectionEnd));
      if (excerpt && compact(area.value) !== compact(anchor.querySelector(".plan-words").textContent)) { delete excerpt.occurrence; }
    }
    post(Object.assign({ repair: request.toString() }, excerpt), "review", function (latest) { replaceForm(latest, anchor); });
  }

  /* A long review sends each list of options once. A menu gets its copy when it is first used. */
  function fillOptions(event) {
    var menu = event.target, value = menu.value;
    if (!menu.dataset || !menu.dataset.options) { return; }
    menu.querySelectorAll("option:not([value=''])").forEach(function (option) { option.remove(); });
    menu.appendChild(document.getElementById(menu.dataset.options).content.cloneNode(true));
    menu.value = value;
    delete menu.dataset.options;
  }
  ["focusin", "mousedown", "touchstart"].forEach(function (name) { form.addEventListener(name, fillOptions, { passive: true }); });

  form.addEventListener("mousedown", function (event) {
    if (isBusy || event.target.closest("#selection")) { event.preventDefault(); }
  });
  form.addEventListener("click", function (event) {
    var button = event.target.closest("button[name]");
    if (isBusy || button) { event.preventDefault(); }
    if (isBusy || !button) { return; }
    if (button.name === "repair") { repair(button); }
    if (button.name === "open" && button.value) { toggleTools(button); }
    if (button.name === "tick_all") {
      form.querySelectorAll(".plan-item [type=checkbox]").forEach(function (box) { box.checked = box.checked || !box.closest(".needs-choice"); });
      count();
    }
  });
  document.addEventListener("keydown", function (event) {
    if (isBusy && event.target.form === form && event.key !== "Tab") { event.preventDefault(); }
    if (event.isComposing) { return; }
    if (event.key === "Tab" && !event.shiftKey && selected && !find("#selection:focus-within")) {
      event.preventDefault();
      find("#selection button").focus();
    } else if (event.key === "Escape") {
      var opener = closeTools() || (selected && selected.rows[0].querySelector("button"));
      showSelection(null);
      if (opener) { opener.focus(); }
    }
  });
  form.addEventListener("focusout", function (event) {
    var bar = find("#selection");
    if (bar && bar.contains(event.target) && !bar.contains(event.relatedTarget)) { showSelection(null); }
  });
  form.addEventListener("change", function (event) { syncTarget(event.target); count(); });
  form.classList.add("has-script");
  fillOptions({ target: document.activeElement }); /* it may have been reached while the page loaded */
  prepareTools();
  count();
})();
