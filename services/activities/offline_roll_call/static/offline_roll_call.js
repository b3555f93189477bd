/* The offline roll call page: check-ins and check-outs (taps) are queued locally and synced later. */
(function () {
  "use strict";
  var container = document.getElementById("kept");
  if (!container || !window.OfflineStore || !window.fetch || !window.Promise) { return; }
  var store = window.OfflineStore;
  var shift = container.getAttribute("data-shift");
  var MAX_ROWS = 60;
  var CODE = /^KH1-[A-Za-z0-9_-]{36}$/;
  var field = document.getElementById("kept-q");
  var people = container.querySelector("[data-people]");
  var busy = false;
  var resend = false;
  var syncTimer = null;
  container.hidden = false;

  function byData(mark) { return container.querySelector("[data-" + mark + "]"); }
  function message(key, params) {
    var text = container.getAttribute("data-" + key);
    Object.keys(params || {}).forEach(function (name) { text = text.replace("{" + name + "}", params[name]); });
    return text;
  }
  function pad(number) { return ("0" + number).slice(-2); }
  function clock(iso) { var moment = new Date(iso); return pad(moment.getHours()) + ":" + pad(moment.getMinutes()); }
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
    byData("trouble").textContent = text || "";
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
    try {
      store.tap(shift, what);
      showError("");
      window.clearTimeout(syncTimer);
      syncTimer = window.setTimeout(function () { if (navigator.onLine) { send(); } }, 4000);
    } catch (full) { showError(message("full")); }
    draw();
  }
  function renderPerson(person, taps) {
    var now = attendanceOf(person, taps);
    var row = createElement("li", now.queued ? "person kept" : "person");
    row.id = "k-" + person.id;
    var who = createElement("div", "who");
    who.appendChild(createElement("strong", "", person.name));
    if (now.there || now.left) {
      who.appendChild(document.createTextNode(" "));
      who.appendChild(createElement("span", "badge badge-" + (now.there ? "success" : "secondary"), message(now.there ? "there" : "left")));
    }
    if (now.queued) {
      who.appendChild(document.createTextNode(" "));
      who.appendChild(createElement("span", "badge badge-warning", message("queued") + " " + clock(now.queued.at)));
    }
    who.appendChild(createElement("br"));
    who.appendChild(createElement("span", "text-muted", [person.role, person.number, person.tail && "…" + person.tail].filter(Boolean).join(" · ")));
    (person.unmet || []).forEach(function (text) { who.appendChild(createElement("span", "badge badge-danger", text)); });
    row.appendChild(who);
    var side = createElement("div", "taps");
    if (now.queued) {
      side.appendChild(button(message("undo"), "btn-outline-secondary", person.name, function () {
        if (!busy) { store.remove(shift, now.queued.id); draw(); }
      }));
    }
    var stranger = person.status === "waitlisted" || person.status === "applied";
    var action = now.there ? "out" : "in";
    var label = stranger && !now.there ? message("walk-in") : message(action);
    side.appendChild(button(label, "btn-lg " + (action === "in" && !now.left ? "btn-primary" : "btn-outline-primary"), person.name, function () {
      act({ action: action, sign_up_id: person.id, walk_in: stranger && action === "in" });
    }));
    row.appendChild(side);
    return row;
  }
  function drawPeople(roster, taps) {
    var query = field.value.trim();
    var matching = roster.people.filter(function (person) { return matches(person, query); });
    var there = roster.people.filter(function (person) { return attendanceOf(person, taps).there; }).length;
    container.querySelector(".counts").textContent = message("there") + " " + there + " / " + roster.people.length;
    people.textContent = "";
    matching.slice(0, MAX_ROWS).forEach(function (person) { people.appendChild(renderPerson(person, taps)); });
    taps.forEach(function (tap) {
      if (tap.sign_up_id || tap.state !== "waiting") { return; }
      var row = createElement("li", "person kept");
      var name = nameOf(tap, roster);
      row.appendChild(createElement("div", "who", name + " · " + message("walk-in") + " · " + message("queued") + " " + clock(tap.at)));
      row.appendChild(button(message("undo"), "btn-outline-secondary", name, function () {
        if (!busy) { store.remove(shift, tap.id); draw(); }
      }));
      people.insertBefore(row, people.firstChild);
    });
    if (matching.length > MAX_ROWS) { people.appendChild(createElement("li", "text-muted", message("more", { count: matching.length - MAX_ROWS }))); }
    if (!matching.length) {
      var row = createElement("li", "person");
      row.appendChild(createElement("div", "who", message("nobody")));
      if (/^[A-Za-z0-9-]{4,40}$/.test(query) && query.indexOf("KH1-") !== 0) {
        row.appendChild(button(message("enter", { text: query }), "btn-outline-primary", query, function () {
          act({ action: "in", number: query.toUpperCase(), walk_in: true });
          field.value = "";
          draw();
        }));
      }
      people.appendChild(row);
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
      var row = createElement("li", "person");
      var who = createElement("div", "who");
      var name = nameOf(tap, roster);
      who.appendChild(createElement("strong", "", name));
      who.appendChild(document.createTextNode(" " + message(tap.action) + " " + clock(tap.at)));
      who.appendChild(createElement("p", tap.outcome === "refused" ? "wrong" : "", tap.told));
      row.appendChild(who);
      var side = createElement("div", "taps");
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
    byData("state").textContent = roster ? message("ready", { at: clock(roster.phone_prepared_at), people: roster.people.length }) : message("none");
    byData("count").textContent = waiting ? message("waiting", { count: waiting }) : taps.length ? message("sent") : "";
    container.querySelector("[data-do=send]").hidden = !waiting;
    byData("list").hidden = !roster;
    if (roster) { drawPeople(roster, taps); }
    drawConflicts(roster, taps);
  }
  /* Render the page, keeping keyboard focus on the same person or the next control. */
  function draw() {
    var focused = document.activeElement, row = focused;
    while (row && row !== container && row.tagName !== "LI") { row = row.parentNode; }
    paint();
    if (!row || (container.contains(focused) && focused.getClientRects().length)) { return; }
    var fresh = row.id && document.getElementById(row.id);
    var next = [fresh, byData("conflicts"), people, container].map(function (place) {
      return place && !place.hidden && (place.querySelector(".btn-lg") || place.querySelector(".btn"));
    }).filter(function (node) { return node && node.getClientRects().length; })[0];
    if (next) { next.focus({ preventScroll: true }); }
  }

  function errorMessage(error) {
    if (error.message === "sign-in") { byData("login").hidden = false; return message("sign-in"); }
    if (error.message === "refused") { return error.detail || message("server"); }
    return message(error.message === "server" ? "server" : "offline");
  }
  function send() {
    if (!store.waiting(shift).length) { return; }
    if (busy) { resend = true; return; }  /* the request in flight may fail */
    busy = true;
    window.clearTimeout(syncTimer);
    store.send(shift, null).then(function (clockWarning) {
      showError("");
      byData("login").hidden = true;
      byData("clock").hidden = !clockWarning;
      byData("clock").textContent = clockWarning || "";
    }, function (error) {
      showError(errorMessage(error));
      if (error.message !== "sign-in" && error.message !== "refused") {
        syncTimer = window.setTimeout(function () { if (navigator.onLine) { send(); } }, 20000);
      }
    }).then(function () {
      busy = false;
      draw();
      if (resend) { resend = false; send(); }
    });
  }
  function prepare() {
    store.prepare(shift).then(function () { showError(""); cachePage(); }, function (error) {
      showError(error.name === "QuotaExceededError" ? message("full") : errorMessage(error));
    }).then(draw);
  }
  /* Ask the service worker to cache this page and its assets. */
  function cachePage() {
    if (!navigator.serviceWorker) { byData("page").textContent = message("open"); return; }
    var files = [window.location.pathname];
    Array.prototype.forEach.call(document.querySelectorAll("link[href], script[src], img[src]"), function (node) {
      files.push(node.getAttribute("href") || node.getAttribute("src"));
    });
    navigator.serviceWorker.register("/onsite/worker.js", { scope: "/onsite/" }).then(function () {
      return navigator.serviceWorker.ready;
    }).then(function (registration) {
      var channel = new MessageChannel();
      channel.port1.onmessage = function (event) { byData("page").textContent = message(event.data ? "saved" : "open"); };
      registration.active.postMessage({ keep: files }, [channel.port2]);
    }, function () { byData("page").textContent = message("open"); });
  }
  /* Set the search text and select it, so that the next input replaces it. */
  function setSearch(query) {
    field.value = query;
    if (document.activeElement === field) { field.select(); }
    draw();
  }
  function handleScan(text) {
    var roster = store.roster(shift);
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
      setSearch(person.number);
    });
  }
  if (window.QrScanner) { window.QrScanner.onScan = handleScan; }
  container.addEventListener("click", function (event) {
    var what = event.target.getAttribute("data-do");
    if (what === "prepare") { prepare(); }
    if (what === "send") { send(); }
    if (what === "forget") {
      store.forget(shift);
      if (navigator.serviceWorker && navigator.serviceWorker.controller) {
        navigator.serviceWorker.controller.postMessage({ drop: window.location.pathname });
      }
      draw();
    }
  });
  /* Codes also arrive in the search field, from a handheld scanner or by pasting. */
  field.addEventListener("input", function () {
    var input = field.value.trim();
    if (CODE.test(input)) { handleScan(input); } else { draw(); }
  });
  window.addEventListener("online", send);
  window.addEventListener("storage", draw);
  draw();
  if (store.roster(shift) && navigator.onLine) { cachePage(); }
  send();
})();
