/* Recording attendance afterwards: live totals, photo uploads and the preview of a pasted list.
   The form works without this script. Its content can be replaced, so events are delegated. */
(function () {
  "use strict";
  var DAY = 1440;
  var PASTE_PAUSE_MS = 700;
  var POLL_MS = 1500;
  var MAX_POLLS = 6;
  var MAX_PHOTO_BYTES = 30 * 1024 * 1024;
  var form = document.getElementById("sheet-form");
  if (!form || !window.fetch || !window.DOMParser) { return; }
  var isTouched = false;
  var isVerified = false;
  var uploads = Promise.resolve();
  var pendingUploads = 0;
  var pasteTimer;
  var edits = 0;

  function all(selector, parent) { return Array.prototype.slice.call((parent || form).querySelectorAll(selector)); }
  function text(name, value) { return document.getElementById("sheet-people").getAttribute("data-" + name).replace("{}", value); }
  function field(mark, prefix) { return mark.querySelector("[name^='" + prefix + ".']"); }
  function typed(mark, prefix) { return field(mark, prefix) ? field(mark, prefix).value.trim() : ""; }
  function add(parent, tag, content) {
    var element = parent.appendChild(document.createElement(tag));
    element.textContent = content || "";
    return element;
  }
  function hours(minutes) { return String(Math.round(minutes / 6) / 10); }

  /* Totals. A time counts from the shift's start, so 02:00 in a night shift is on the next day. */
  function countMinutes(mark) {
    var start = Number(mark.parentNode.getAttribute("data-start"));
    var length = Number(mark.parentNode.getAttribute("data-length"));
    function offset(value, otherwise) {
      var time = /^(\d\d):(\d\d)/.exec(value);
      if (!time) { return otherwise; }
      var minutes = (time[1] * 60 + Number(time[2]) - start + DAY) % DAY;
      /* From 08:00 to 08:00, an arrival is the start and a departure the end. */
      if (minutes === 0 && length === DAY) { return otherwise; }
      var isBeforeStart = minutes - length > DAY - minutes;
      return isBeforeStart ? minutes - DAY : minutes;
    }
    return Math.max(0, offset(typed(mark, "to"), length) - offset(typed(mark, "from"), 0));
  }
  function describeTimes(mark) {
    var from = typed(mark, "from").slice(-5);
    var to = typed(mark, "to").slice(-5);
    if (from && to) { return from + "–" + to; }
    return (from && text("from", from)) || (to && text("until", to));
  }
  /* Return whom the server found for a field's text. Until it replies, each name is a person. */
  function listTyped(mark, names) {
    var found = all("[data-person]", document.getElementById(mark.id.replace("f-", "names-")));
    if (found.length && names.length) { return found.map(function (item) { return { key: item.dataset.person, name: item.dataset.name }; }); }
    return names.map(function (name) { return { key: name, name: name }; });
  }
  /* Update a place's label, and return the people whom it would credit. */
  function labelPlace(mark) {
    mark.dataset.name = mark.dataset.name || mark.querySelector("summary span").textContent;
    var name = mark.dataset.name;
    var standIn = listTyped(mark, [typed(mark, "by")].filter(Boolean))[0];
    var isLater = field(mark, "later").checked;
    var came = field(mark, "came").checked;
    var notes = [standIn && text("instead", name), describeTimes(mark)].filter(Boolean);
    if (isLater) { notes = [text("later")]; } else if (!came && !standIn) { notes = [mark.getAttribute("data-note"), text("absent")]; }
    if (!notes.length) { notes = [mark.getAttribute("data-note")]; }
    mark.classList.toggle("is-replaced", Boolean(standIn));
    mark.classList.toggle("is-later", isLater);
    mark.querySelector("summary span").textContent = standIn ? standIn.name : name;
    mark.querySelector("summary small").textContent = notes.filter(Boolean).join(" · ");
    return !isLater && (came || standIn) ? [standIn || { key: mark.dataset.person, name: name }] : [];
  }
  function labelExtras(mark) {
    var written = typed(mark, "names");
    mark.classList.toggle("has-names", Boolean(written));
    mark.querySelector("summary small").textContent = written && [written, describeTimes(mark)].filter(Boolean).join(" · ");
    /* A space separates Chinese names, but belongs to an English one. */
    return listTyped(mark, written.split(/\s*[,，、;；]\s*|\s+(?=[\u4e00-\u9fff]{2})/).filter(Boolean));
  }
  function isIncluded(mark) {
    var week = mark.closest(".duty-week");
    var box = week && week.previousElementSibling.querySelector("[name=week]");
    return !box || box.checked;
  }
  function showTotals() {
    var totals = new Map();
    var sum = { times: 0, minutes: 0, absent: 0 };
    all(".mark.open, .mark.extra").forEach(function (mark) {
      var isExtra = mark.classList.contains("extra");
      var people = isExtra ? labelExtras(mark) : labelPlace(mark);
      if (!isIncluded(mark)) { return; }
      if (!isExtra && !people.length && !field(mark, "later").checked && !mark.matches("[data-extra], [data-settled]")) { sum.absent += 1; }
      people.forEach(function (person) {
        var total = totals.get(person.key) || { name: person.name, times: 0, minutes: 0 };
        totals.set(person.key, total);
        [total, sum].forEach(function (counter) {
          counter.times += 1;
          counter.minutes += countMinutes(mark);
        });
      });
    });
    var list = document.getElementById("sheet-totals");
    var hasWork = isTouched || form.querySelector(".mark.open:not([data-settled]), .has-names, #trouble, #pasted-names li");
    form.classList.toggle("is-finished", !hasWork && Boolean(list || document.getElementById("batches")));
    if (!list) { return; }
    list.textContent = "";
    Array.from(totals.values()).sort(function (one, other) { return other.minutes - one.minutes; }).forEach(function (total) {
      var row = add(list, "li");
      add(row, "span", total.name);
      add(row, "span", text(total.times === 1 ? "once" : "times", total.times)).className = "muted";
      add(row, "b", hours(total.minutes));
    });
    document.getElementById("sheet-total").textContent = text("total")
      .replace("{people}", totals.size).replace("{times}", sum.times).replace("{hours}", hours(sum.minutes));
    document.getElementById("sheet-absences").textContent = sum.absent ? text("absences", sum.absent) : "";
  }

  /* One place's fields are open at a time. */
  function closeEditors(except) {
    all(".mark details[open]").forEach(function (editor) { editor.open = editor === except; });
  }
  function finishEditor(editor) {
    editor.open = false;
    editor.querySelector("summary").focus();
  }
  form.addEventListener("toggle", function (event) {
    var editor = event.target;
    if (!editor.open || !editor.closest(".mark")) { return; }
    closeEditors(editor);
    if (!editor.querySelector("button")) {
      var button = add(editor.querySelector(".mark-editor"), "button", text("done"));
      button.type = "button";
      button.className = "btn btn-outline-secondary";
      button.addEventListener("click", function () { finishEditor(editor); });
    }
    editor.querySelector(".mark-editor").scrollIntoView({ block: "nearest" });
  }, true);
  document.addEventListener("click", function (event) { closeEditors(event.target.closest(".mark details")); });
  form.addEventListener("keydown", function (event) {
    var editor = event.target.closest(".mark details");
    var isEnter = event.key === "Enter" && event.target.tagName === "INPUT";
    if (event.isComposing || !(isEnter || event.key === "Escape")) { return; }
    if (isEnter) { event.preventDefault(); }
    if (isEnter && changesNames(event.target)) { previewNames(); }
    if (editor) { finishEditor(editor); }
  });

  /* Post the form without its files, and return the page that comes back, or null if there is none. */
  function post(action) {
    var body = new FormData(form);
    all("input[type=file]").forEach(function (input) { body.delete(input.name); });
    body.set("do", action);
    return fetch(form.getAttribute("action"), { method: "POST", body: body, headers: { Accept: "text/html" } }).then(readPage);
  }
  function readPage(response) {
    if (response.status === 204) { return null; }
    return response.text().then(function (html) { return new DOMParser().parseFromString(html, "text/html"); });
  }
  function showPage(page) {
    var fresh = page && page.getElementById("sheet-form");
    if (!fresh) { return false; }
    var photos = document.getElementById("f-photo");
    form.innerHTML = fresh.innerHTML;
    form.toggleAttribute("data-crediting", fresh.hasAttribute("data-crediting"));
    if (photos) { document.getElementById("f-photo").replaceWith(photos); }
    start();
    document.dispatchEvent(new Event("prefilled"));
    document.dispatchEvent(new Event("replaced"));
    return true;
  }

  /* Show how the list was read. A reply to a form that has changed meanwhile is asked for again. */
  function previewNames() {
    var sentEdits = edits;
    post("check").then(function (page) {
      if (!page || !page.getElementById("sheet-form")) { return; }
      if (edits !== sentEdits) { return previewSoon(); }
      var settled = page.getElementById("settled");
      if (settled && form.querySelector("#settled[open]")) { settled.setAttribute("open", ""); }
      var focused = document.activeElement;
      all("[data-preview]").forEach(function (part) {
        var fresh = page.getElementById(part.id);
        if (fresh) { part.innerHTML = fresh.innerHTML; }
      });
      if (focused.name && !focused.isConnected) { refocus(focused.name); }
      showTotals();
      all("[name^='proposed.']").forEach(function (proposal) {
        all("[name='" + proposal.name.replace("proposed.", "") + "']").forEach(function (input) {
          var property = input.type === "radio" ? "checked" : "value";
          var value = page.getElementById(input.id)[property];
          if (input[property] !== value) { input[property] = value; }
        });
      });
      document.dispatchEvent(new Event("prefilled"));
    }).catch(function () { /* submitting shows the names too */ });
  }
  function previewSoon() {
    window.clearTimeout(pasteTimer);
    pasteTimer = window.setTimeout(previewNames, PASTE_PAUSE_MS);
  }
  function changesNames(input) {
    var isAnswer = input.matches("[name^='who.'], [name^='real.'], [name^='home.'], [name=updates]");
    return isAnswer || input.matches("#f-organisation_id, #f-training, #f-nature, [name=nature], #f-helpers, [name^='by.'], [name^='names.']");
  }
  /* An answered question folds its options, so the focus goes to what opens them again. */
  function refocus(name) {
    var input = form.querySelector("[name='" + name + "']:checked") || form.querySelector("[name='" + name + "']");
    var folded = input && input.closest("details:not([open])");
    if (input) { (folded ? folded.querySelector("summary") : input).focus({ preventScroll: true }); }
  }

  /* The hours service stores each photo at once, so that a form with errors does not lose it. */
  function upload(file) {
    var list = document.getElementById("sheet-photos");
    var body = new FormData();
    body.append("csrf", form.elements.csrf.value);
    body.append("sheet", file, file.name);
    return fetch(list.getAttribute("data-url"), { method: "POST", body: body, headers: { Accept: "application/json" } })
      .then(function (response) { return response.json(); })
      .catch(function () { return {}; })
      .then(function (result) {
        if (!result.photo_id) { return file.name + ": " + (result.error || result.detail || list.getAttribute("data-failed")); }
        var label = add(add(list, "li"), "label");
        Object.assign(add(label, "input"), { type: "checkbox", name: "photo_id", value: result.photo_id, checked: true, className: "form-check-input" });
        Object.assign(add(label, "img"), { src: URL.createObjectURL(file), alt: "" });
        label.append(list.getAttribute("data-label") + " " + list.children.length);
        return "";
      });
  }
  function uploadAll(input) {
    var status = document.getElementById("sheet-upload");
    var errors = [];
    status.hidden = false;
    status.className = "muted";
    status.textContent = document.getElementById("sheet-photos").getAttribute("data-sending");
    Array.from(input.files).forEach(function (file) {
      pendingUploads += 1;
      uploads = uploads.then(function () { return upload(file); }).then(function (error) {
        pendingUploads -= 1;
        if (error) { errors.push(error); }
        if (pendingUploads) { return; }
        status.hidden = !errors.length;
        status.className = "wrong";
        status.textContent = errors.join(" ");
      });
    });
    input.value = "";
  }

  form.addEventListener("input", function (event) {
    isTouched = true;
    edits += 1;
    if (event.target.id === "f-people") { previewSoon(); }
    if (event.target.matches("[name^='by.'], [name^='names.']")) {
      var names = document.getElementById(event.target.name.replace(/^\w+\./, "names-"));
      all("[data-person]", names).forEach(function (item) { item.remove(); });
    }
    showTotals();
  });
  form.addEventListener("change", function (event) {
    var input = event.target;
    if (input.id === "f-sheet") { uploadAll(input); }
    if (changesNames(input)) {
      edits += 1; /* a choice in the person picker sends no input event */
      previewNames();
    }
    if (input.id === "f-photo") {
      var bytes = Array.from(input.files).reduce(function (sum, file) { return sum + file.size; }, 0);
      input.setCustomValidity(bytes > MAX_PHOTO_BYTES ? form.getAttribute("data-too-large") : "");
      input.reportValidity();
    }
  });

  /* The server takes 3,000 fields, and most of a large month's are empty. */
  form.addEventListener("formdata", function (event) {
    Array.from(event.formData).forEach(function (field) {
      if (field[1] === "" && /^(by|from|to|names)\./.test(field[0])) { event.formData.delete(field[0]); }
    });
  });

  /* Wait for the uploads. A form with an activity's photos is checked first, because a page that
     comes back with errors cannot have its files again. */
  form.addEventListener("submit", function (event) {
    var photos = document.getElementById("f-photo");
    var mustVerify = photos && photos.files.length && !isVerified;
    if (!pendingUploads && !mustVerify) { return; }
    event.preventDefault();
    event.stopPropagation();
    uploads.then(function () {
      if (!document.getElementById("sheet-upload").hidden) { return true; }
      return mustVerify && post("verify").then(showPage);
    }).catch(function () { return false; }).then(function (hasErrors) {
      var summary = document.getElementById("trouble") || document.getElementById("review-names");
      if (hasErrors) {
        if (summary) { summary.focus(); }
        return;
      }
      isVerified = true;
      form.dispatchEvent(new Event("sent", { bubbles: true })); /* for working.js */
      form.submit();
    });
  });

  /* Show the credited hours as they arrive, unless the organiser has begun to mark something. */
  function poll(count) {
    if (!form.hasAttribute("data-crediting") || count >= MAX_POLLS) { return; }
    window.setTimeout(function () {
      fetch(form.getAttribute("action"), { headers: { Accept: "text/html" } }).then(readPage).then(function (page) {
        var isInUse = isTouched || form.contains(document.activeElement);
        if (!isInUse && showPage(page)) { poll(count + 1); }
      }).catch(function () { /* the next visit shows them */ });
    }, POLL_MS * (count + 1));
  }

  function start() {
    closeEditors(null);
    showTotals();
  }
  form.classList.add("has-popovers");
  start();
  poll(0);
  var pasted = document.getElementById("f-people");
  if (pasted && pasted.value.trim() && !form.elements.reviewed) { previewNames(); }
})();
