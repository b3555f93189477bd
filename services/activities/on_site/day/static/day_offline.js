/* The day's page without a network: the list is drawn from the copy on this device, and check-ins and
   check-outs (taps) are queued and sent later. Scanned personal codes always take this way. */
(function () {
  "use strict";
  var panel = document.getElementById("copy");
  var list = document.getElementById("day");
  var store = window.OfflineStore;
  if (!panel || !store || !window.fetch || !window.Promise) { return; }
  var shift = list.getAttribute("data-shift");
  var field = document.getElementById("f-text");
  var MAX_ROWS = 100;
  var CODE = /^KH1-[A-Za-z0-9_-]{36}$/;
  var MIN_AGE_MS = 30000, MAX_AGE_MS = 300000;  /* of the copy: every download is logged */
  var isShown = false, isPageCached = false, isOutdated = false, hasSent = false;
  var busy = false, downloadedAt = 0, refusedAt = 0, scannedAt = 0, lastCounts = "";

  function byData(mark) { return document.querySelector("main [data-" + mark + "]:not(#copy):not(.day-row)"); }
  function message(key, params) {
    var text = panel.getAttribute("data-" + key);
    Object.keys(params || {}).forEach(function (name) { text = text.split("{" + name + "}").join(params[name]); });
    return text;
  }
  function pad(number) { return ("0" + number).slice(-2); }
  /* Format a time in the office's zone, which may not be the device's. */
  function clock(iso) {
    var moment = new Date(new Date(iso).getTime() + 1000 * Number(panel.getAttribute("data-utc-offset")));
    return pad(moment.getUTCHours()) + ":" + pad(moment.getUTCMinutes());
  }
  function createElement(kind, className, text) {
    var element = document.createElement(kind);
    if (className) { element.className = className; }
    if (text) { element.textContent = text; }
    return element;
  }
  function button(label, className, name, act) {
    var element = createElement("button", "btn " + className, label);
    element.type = "button";
    element.setAttribute("aria-label", label + ": " + name);
    element.addEventListener("click", act);
    return element;
  }
  function showError(text) {
    if (byData("trouble").textContent !== (text || "")) { byData("trouble").textContent = text || ""; }
    byData("trouble").hidden = !text;
  }

  /* Return a person's attendance: the downloaded state with later taps applied. */
  function attendanceOf(person, taps) {
    var now = { there: person.in, left: person.out, queued: null };
    taps.forEach(function (tap) {
      if (tap.sign_up_id !== person.id) { return; }
      if (tap.state === "waiting") { now.queued = tap; }
      if (tap.state === "waiting" || tap.state === "done") {
        now.there = tap.action === "in";
        now.left = tap.action === "out";
      }
    });
    return now;
  }
  /* Normalise a name as shared/storage/names.py does, with a pattern that old browsers support. */
  function normaliseName(text) {
    var bare = text.normalize ? text.normalize("NFKD") : text;
    return bare.toLowerCase().replace(/[\s\u0300-\u036f\u00b7\u2022\u2027\u30fb\u2219\u22c5.'`\u2018\u2019\u02bc\u2010-\u2015-]+/g, "");
  }
  function matches(person, query) {
    if (!query) { return true; }
    var letters = normaliseName(query) || query;
    var spelt = (person.pinyin || []).some(function (spelling) { return spelling.toLowerCase().indexOf(letters) >= 0; });
    return spelt || normaliseName(person.name).indexOf(letters) >= 0 ||
      person.number.toLowerCase().indexOf(letters) >= 0 ||
      (/^\d{2,}$/.test(letters) && person.tail.slice(-letters.length) === letters);
  }
  function act(what) {
    var isSaved = true;
    try { store.tap(shift, what); } catch (full) { isSaved = false; }
    draw();
    if (!isSaved) { showError(message("full")); } else if (!isShown) { send(); }
  }
  function undo(tap) {
    if (!busy) { store.remove(shift, tap.id); draw(); }
  }
  function renderRow(state, name, detail, action, onTick) {
    var row = createElement("li", "day-row");
    var tick = onTick ? button(message(action), "", name, onTick) : createElement("span");
    tick.className = "tick " + state;
    tick.textContent = "";
    row.appendChild(tick);
    var who = row.appendChild(createElement("div", "item-text"));
    who.appendChild(createElement("strong", "", name));
    who.appendChild(createElement("div", "item-detail", detail.filter(Boolean).join(" · ")));
    return row;
  }
  function renderPerson(person, taps) {
    var now = attendanceOf(person, taps);
    var isWaiting = person.status === "waitlisted" || person.status === "applied";
    var state = now.there ? "here" : now.left ? "left" : "absent";
    var detail = [
      state !== "absent" && message(now.there ? "there" : "left"),
      now.queued && message("queued") + " " + clock(now.queued.at),
      person.role,
      person.tail ? "…" + person.tail : person.number
    ];
    function checkIn() { act({ action: "in", sign_up_id: person.id, walk_in: isWaiting }); }
    var row = now.queued
      ? renderRow(state, person.name, detail, "undo", function () { undo(now.queued); })
      : renderRow(state, person.name, detail, isWaiting ? "walk-in" : "in", now.there ? null : checkIn);
    row.id = "p-" + person.id;
    if (now.queued) { row.className += " kept"; }
    (person.unmet || []).forEach(function (text) { row.lastChild.appendChild(createElement("span", "badge badge-danger", text)); });
    if (now.there) {
      row.appendChild(button(message("out"), "btn-outline-secondary", person.name, function () { act({ action: "out", sign_up_id: person.id }); }));
    }
    return row;
  }
  function drawPeople(roster, taps) {
    var query = field.value.trim();
    var matching = roster.people.filter(function (person) { return matches(person, query); });
    var there = roster.people.filter(function (person) { return attendanceOf(person, taps).there; }).length;
    list.textContent = "";
    list.appendChild(createElement("p", "day-filters", message("there") + " " + there + " / " + roster.people.length));
    var people = list.appendChild(createElement("ul", "box items day-list"));
    taps.forEach(function (tap) {
      if (tap.sign_up_id || tap.state !== "waiting") { return; }
      var detail = [message("walk-in"), message("queued") + " " + clock(tap.at)];
      people.appendChild(renderRow("here", nameOf(tap, roster), detail, "undo", function () { undo(tap); })).className += " kept";
    });
    matching.slice(0, MAX_ROWS).forEach(function (person) { people.appendChild(renderPerson(person, taps)); });
    if (matching.length > MAX_ROWS) { list.appendChild(createElement("p", "muted", message("more", { count: matching.length - MAX_ROWS }))); }
    if (matching.length) { return; }
    people.appendChild(createElement("li", "day-row", message("nobody")));
    if (/^[A-Za-z0-9-]{4,40}$/.test(query) && query.indexOf("KH1-") !== 0) {
      list.appendChild(createElement("p")).appendChild(button(message("enter", { text: query }), "btn-outline-primary", query, function () {
        field.value = "";
        act({ action: "in", number: query.toUpperCase(), walk_in: true });
      }));
    }
  }

  function nameOf(tap, roster) {
    var match = roster ? roster.people.filter(function (person) { return person.id === tap.sign_up_id; })[0] : null;
    return match ? match.name : tap.number || message("stranger");
  }
  function retry(tap, more) {
    Object.keys(more).forEach(function (name) { tap[name] = more[name]; });
    tap.state = "waiting";
    store.put(shift, tap);
    draw();
    send();
  }
  function drawConflicts(roster, taps) {
    var box = byData("conflicts");
    var list = box.querySelector("ul");
    var conflicts = taps.filter(function (tap) { return tap.state === "conflict"; });
    box.hidden = !conflicts.length;
    list.textContent = "";
    conflicts.forEach(function (tap) {
      var row = createElement("li", "day-row");
      var who = createElement("div", "item-text");
      var name = nameOf(tap, roster);
      who.appendChild(createElement("strong", "", name));
      who.appendChild(document.createTextNode(" " + message(tap.action) + " " + clock(tap.at)));
      who.appendChild(createElement("p", tap.outcome === "refused" ? "wrong" : "", tap.told));
      row.appendChild(who);
      var side = createElement("div", "buttons");
      if (tap.outcome === "refused") {
        side.appendChild(button(message("again"), "btn-outline-secondary", name, function () { retry(tap, {}); }));
        if (tap.action === "in" && (tap.problem === "not-signed-up" || tap.problem === "not-accepted")) {
          side.appendChild(button(message("walk-in"), "btn-outline-primary", name, function () { retry(tap, { walk_in: true }); }));
        }
        if (tap.problem === "shift-full") {
          side.appendChild(button(message("over"), "btn-outline-danger", name, function () { retry(tap, { over_places: true }); }));
        }
      }
      side.appendChild(button(message("seen"), "btn-outline-secondary", name, function () {
        tap.state = "seen";
        store.put(shift, tap);
        draw();
      }));
      row.appendChild(side);
      list.appendChild(row);
    });
  }
  function paint() {
    var roster = store.roster(shift);
    var taps = store.taps(shift);
    var waiting = store.waiting(shift).length;
    var isUseful = /^(early|open|over)$/.test(list.getAttribute("data-phase"));
    panel.hidden = !(roster || isUseful);
    byData("state").textContent = roster ? message("ready", { at: clock(roster.phone_prepared_at), people: roster.people.length }) : message("none");
    byData("page").hidden = byData("with-copy").hidden = !roster;
    panel.querySelector("[data-do=prepare]").hidden = Boolean(roster);
    byData("queue").hidden = !(waiting || hasSent);
    byData("waiting").textContent = waiting ? message("unsent", { count: waiting }) : message("sent");
    byData("queue").querySelector("button").hidden = !waiting;
    if (isShown) {
      if (roster) { drawPeople(roster, taps); } else { list.textContent = ""; }
    }
    drawConflicts(roster, taps);
  }
  /* Render, keeping keyboard focus on the same person or the next control. */
  function draw() {
    var focused = document.activeElement, row = focused && focused.closest && focused.closest(".day-row");
    paint();
    if (!focused || focused.getClientRects().length) { return; }
    var place = !row ? panel.contains(focused) && panel : (row.id && document.getElementById(row.id)) || byData("conflicts");
    var next = Array.prototype.filter.call(place ? place.querySelectorAll("button") : [], function (control) {
      return control.getClientRects().length;
    })[0];
    (next || field.form.querySelector("button")).focus({ preventScroll: true });
  }

  function errorMessage(error) {
    if (error.name === "QuotaExceededError") { return message("full"); }
    if (error.message === "sign-in") { byData("login").hidden = false; return message("sign-in"); }
    if (error.message === "refused") { return error.detail || message("server"); }
    return message(error.message === "server" ? "server" : store.roster(shift) ? "offline" : "stale");
  }
  function send() {
    if (busy || !store.waiting(shift).length) { return Promise.resolve(); }
    busy = true;
    return store.send(shift, null).then(function (clockWarning) {
      hasSent = isOutdated = true;
      downloadedAt = refusedAt = 0;
      showError("");
      byData("login").hidden = true;
      byData("clock").hidden = !clockWarning;
      byData("clock").textContent = clockWarning || "";
    }, function (error) {
      if (error.message === "refused") { refusedAt = Date.now(); }
      showError(errorMessage(error));
    }).then(function () {
      busy = false;
      draw();
    });
  }
  function download() {
    downloadedAt = Date.now();
    return store.prepare(shift).then(function () {
      isOutdated = false;
      cachePage();
      draw();
    });
  }
  /* Ask the service worker to cache the page that names nobody, and its assets. */
  function cachePage() {
    if (isPageCached) { return; }
    if (!navigator.serviceWorker) { byData("page").textContent = message("open"); return; }
    var files = ["/onsite/" + shift + "/offline"];
    Array.prototype.forEach.call(document.querySelectorAll("link[href], script[src], img[src]"), function (node) {
      files.push(node.getAttribute("href") || node.getAttribute("src"));
    });
    navigator.serviceWorker.register("/onsite/worker.js", { scope: "/onsite/" }).then(function () {
      return navigator.serviceWorker.ready;
    }).then(function (registration) {
      var channel = new MessageChannel();
      channel.port1.onmessage = function (event) {
        isPageCached = Boolean(event.data);
        byData("page").textContent = message(event.data ? "saved" : "open");
      };
      registration.active.postMessage({ keep: files }, [channel.port2]);
    }, function () { byData("page").textContent = message("open"); });
  }
  /* Write what the live list shows into the copy. Return whether the copy lacks somebody. */
  function copyStates(roster) {
    var byId = {}, isChanged = false, isLacking = false;
    roster.people.forEach(function (person) { byId["p-" + person.id] = person; });
    Array.prototype.forEach.call(list.querySelectorAll(".day-row[data-state]"), function (row) {
      var person = byId[row.id], state = row.getAttribute("data-state");
      if (!person) { isLacking = true; return; }
      isChanged = isChanged || person.in !== (state === "here") || person.out !== (state === "left");
      person.in = state === "here";
      person.out = state === "left";
    });
    if (isChanged) { store.update(shift, roster); }
    return isLacking;
  }
  /* Keep the copy current. It is made by itself only while check-in is open, and not once it was removed. */
  function refreshCopy(counts, isNewList) {
    var roster = store.roster(shift), phase = list.getAttribute("data-phase");
    var isWanted = roster ? /^(early|open|over)$/.test(phase) : phase === "open" && !store.isDeclined(shift);
    if (roster && !isWanted) { store.expire(shift); }
    if (!isWanted) { return; }
    var age = Date.now() - downloadedAt, summary = JSON.stringify(counts);
    if (!downloadedAt || !roster || (isNewList && copyStates(roster))) { isOutdated = true; }
    if (age > (isOutdated ? MIN_AGE_MS : MAX_AGE_MS) && (isOutdated || summary !== lastCounts)) {
      lastCounts = summary;
      download().catch(function () { /* the panel states which copy there is, if any */ });
    }
  }
  /* Set the search text and select it, so that the next input replaces it. */
  function setSearch(query) {
    field.value = query;
    if (document.activeElement === field) { field.select(); }
    field.dispatchEvent(new Event("input"));
  }
  function handleScan(text) {
    var roster = store.roster(shift);
    scannedAt = Date.now();
    if (!CODE.test(text)) { byData("scanned").textContent = message("foreign"); return; }
    store.hash(text).then(null, function () { return ""; }).then(function (mark) {  /* without a hash, the server identifies the code */
      var person = roster.people.filter(function (candidate) { return candidate.marks.indexOf(mark) >= 0; })[0];
      if (!person) {
        setSearch("");
        byData("scanned").textContent = message("unknown");
        byData("scanned").appendChild(button(message("walk-in"), "btn-outline-primary", message("stranger"), function () {
          act({ action: "in", code: text, walk_in: true });
          byData("scanned").textContent = "";
        }));
        return;
      }
      var now = attendanceOf(person, store.taps(shift));
      byData("scanned").textContent = message("scan", { name: person.name });
      if (!now.there) { act({ action: "in", sign_up_id: person.id, code: text, walk_in: person.status !== "accepted" && person.status !== "no_show" }); }
      setSearch(person.number || person.name);
    });
  }
  if (window.QrScanner) { window.QrScanner.onScan = handleScan; }
  document.addEventListener("click", function (event) {
    var what = event.target.getAttribute("data-do");
    if (what === "prepare") { download().catch(function (error) { showError(errorMessage(error)); }); }
    if (what === "send") { send(); }
    if (what === "forget") {
      store.forget(shift);
      store.decline(shift);
      isPageCached = false;
      draw();
    }
  });
  window.addEventListener("storage", draw);
  window.addEventListener("roster-deleted", function () { isPageCached = false; draw(); });

  window.DayOffline = {
    isShown: function () { return isShown; },
    isScanning: function () { return Date.now() - scannedAt < 1000; },
    hasQueue: function () { return store.waiting(shift).length > 0 && !refusedAt; },
    /* The server cannot be reached (``reason`` "offline") or wants a sign-in ("sign-in"). */
    enter: function (reason) {
      var wasShown = isShown;
      isShown = Boolean(store.roster(shift));
      if (isShown && !wasShown) { draw(); }
      /* The next failed poll must not replace the news that a tap was not saved. */
      var shownError = byData("trouble").textContent;
      var isTapUnsaved = shownError === message("full") || (shownError === message("lost") && reason === "offline");
      if (!isTapUnsaved) { showError(errorMessage(new Error(reason))); }
    },
    /* The server answers again. Resolves once the queue has been tried. */
    flush: function () { return Date.now() - refusedAt < MIN_AGE_MS ? Promise.resolve() : send(); },
    leave: function (counts, isNewList) {
      isShown = false;
      byData("login").hidden = true;
      if (!store.waiting(shift).length) { showError(""); }
      try { refreshCopy(counts, isNewList); } catch (full) { /* the older copy stays */ }
    },
    /* Queue a tap that the server did not answer. */
    queue: function (tap) {
      if (tap && isShown) { act(tap); } else { showError(message("lost")); }
    },
    /* Handle the box's text if it is a personal code from a handheld scanner, or if the copy is shown. */
    search: function (text) {
      var isCode = CODE.test(text) && Boolean(store.roster(shift));
      if (isCode) { handleScan(text); } else if (isShown) { draw(); }
      return isCode || isShown;
    }
  };
  draw();
})();
