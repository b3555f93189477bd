/* The day's page: poll the list, tick without reloading and search while typing. Without this
   script, the same forms reload the page. day_offline.js takes over when the server is silent. */
(function () {
  "use strict";
  var list = document.getElementById("day");
  if (!list || !window.fetch || !window.Promise) { return; }
  var POLL_MS = 1500, TIMEOUT_MS = 8000, TYPING_MS = 300, MAX_SEARCH_LENGTH = 40;
  var base = "/onsite/" + list.getAttribute("data-shift");
  var field = document.getElementById("f-text");
  var offline = window.DayOffline;  /* absent where the browser has no storage */
  var params = new URLSearchParams(window.location.search);
  var version = list.getAttribute("data-version") || "";
  var turn = 0;  /* counts the requests, so that a late response cannot replace a newer one */
  var posting = 0, isPolling = false, isFirst = true, isSignedOut = false, typingTimer = null;

  function all(selector, root) { return Array.prototype.slice.call(root.querySelectorAll(selector)); }
  /* Resolve with {body}, or with {problem}: "offline", "sign-in" or "refused". */
  function request(url, options) {
    options.credentials = "same-origin";
    options.cache = "no-store";
    options.headers = { Accept: "application/json", "X-Part": "1" };
    var timeout = new Promise(function (resolve) { window.setTimeout(resolve, TIMEOUT_MS, { problem: "offline" }); });
    return Promise.race([timeout, fetch(url, options).then(function (response) {
      if ((response.redirected && response.url.indexOf("/sign-in") >= 0) || response.status === 401) { return { problem: "sign-in" }; }
      if (response.status >= 500) { return { problem: "offline" }; }
      return response.json().then(function (body) {
        return body.counts ? { body: body } : { problem: "refused", status: response.status };
      });
    }).catch(function () { return { problem: "offline" }; })]);
  }
  /* Replace the list. Unchanged rows stay, with their open menu or error, and so does the focus. */
  function replaceList(html, changedId) {
    var focused = document.activeElement, hadFocus = list.contains(focused);
    var row = hadFocus && focused.closest(".day-row, .arrival");
    var position = all("a, button", list).indexOf(focused);
    var fresh = document.createElement("div");
    fresh.innerHTML = html;
    all("[data-version]", fresh).forEach(function (next) {
      var shown = document.getElementById(next.id);
      var isSame = shown && shown.getAttribute("data-version") === next.getAttribute("data-version");
      if (isSame && next.id !== changedId) { next.parentNode.replaceChild(shown, next); }
    });
    var scrolled = window.pageYOffset;
    list.textContent = "";
    while (fresh.firstChild) { list.appendChild(fresh.firstChild); }
    if (window.pageYOffset !== scrolled) { window.scrollTo(0, scrolled); }
    if (!hadFocus) { return; }
    var place = row && document.getElementById(row.id);
    var target = list.contains(focused) ? focused : place ? place.querySelector("button.tick, summary") : all("a, button", list)[position];
    if (target) { target.focus({ preventScroll: true }); }
  }
  function render(body, changedId) {
    isSignedOut = false;
    list.setAttribute("data-phase", body.phase);
    if (body.html) {
      version = body.version;
      replaceList(body.html, changedId);
      field.form.elements.csrf.value = body.csrf;  /* a cached page's token may be stale */
    }
    all("[data-count]", list).forEach(function (counter) {
      var count = String(body.counts[counter.getAttribute("data-count")] || 0);
      if (counter.textContent !== count) { counter.textContent = count; }
    });
    if (offline) { offline.leave(body.counts, Boolean(body.html) || isFirst); }
    isFirst = false;
  }
  function fail(problem) {
    if (!offline) { return; }
    offline.enter(problem);
    if (offline.isShown()) { version = ""; }
  }
  function load() {
    var mine = turn += 1;
    params.set("known", version);
    return request(base + "/list?" + params, {}).then(function (result) {
      if (mine !== turn) { return null; }
      isSignedOut = result.problem === "sign-in";
      if (result.status === 403 || result.status === 404) { list.textContent = version = ""; }
      if (result.problem) { return result.problem === "refused" ? null : fail(result.problem); }
      if (!offline) { return render(result.body); }
      /* The copy stays in view until its queue has been sent, so that no tick seems lost. */
      var isQueued = offline.isShown() && offline.hasQueue();
      if (!isQueued) { render(result.body); }
      return offline.flush();
    });
  }
  function poll() {
    if (document.hidden || isPolling || posting) { return; }
    isPolling = true;
    function finish() { isPolling = false; }
    load().then(finish, finish);
  }

  /* A double tap must not undo the tick that it has just made. */
  list.addEventListener("click", function (event) {
    if (event.detail > 1 && event.target.matches(".tick")) { event.preventDefault(); event.stopPropagation(); }
  }, true);
  document.addEventListener("submit", function (event) {
    var form = event.target;
    if (event.defaultPrevented) { return; }
    if (form === field.form && offline && offline.isShown()) {
      event.preventDefault();
      form.removeAttribute("data-sent");
    }
    if (!form.matches(".day-action")) { return; }
    event.preventDefault();
    var rowId = form.closest(".day-row").id, values = new URLSearchParams(new FormData(form));
    var mine = turn += 1;
    posting += 1;
    params.delete("known");
    /* form.action is shadowed by a field named action */
    request(form.getAttribute("action").split("?")[0] + "?" + params, { method: "POST", body: values }).then(function (result) {
      posting -= 1;
      form.removeAttribute("data-sent");
      if (result.body) {
        if (mine === turn || result.body.is_refused) { render(result.body, rowId); }
      } else if (result.problem === "refused" || !offline) {
        HTMLFormElement.prototype.submit.call(form);  /* let the full page show the error */
      } else {
        fail(result.problem);
        offline.queue(values.has("action") && { action: values.get("action"), sign_up_id: rowId.slice(2), walk_in: values.has("walk_in") });
      }
    });
  });

  function submitBox() { field.form.querySelector("button").click(); }
  function search() {
    var text = field.value.trim();
    var isList = text.indexOf("\n") >= 0 || text.length > MAX_SEARCH_LENGTH;
    var isSecret = /\d{15}|^KH1-/.test(text);  /* an ID number or a personal code must not enter a URL */
    if (isList || isSecret || text === (params.get("q") || "")) { return; }
    params.set("q", text);
    params.delete("cursor");
    version = "";
    load();
  }
  field.addEventListener("input", function (event) {
    var text = field.value.trim(), isList = text.indexOf("\n") >= 0;
    field.rows = isList ? 5 : 1;
    window.clearTimeout(typingTimer);
    typingTimer = window.setTimeout(search, TYPING_MS);
    if (offline && offline.search(text)) { return; }
    if (isList && event.inputType === "insertFromPaste") { submitBox(); }
  });
  field.addEventListener("keydown", function (event) {
    var isSingleLine = field.value.indexOf("\n") < 0;
    if (event.key === "Enter" && isSingleLine && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      if (!(offline && offline.isScanning())) { submitBox(); }  /* a handheld scanner ends with Enter */
    }
  });
  window.addEventListener("online", poll);
  document.addEventListener("visibilitychange", poll);
  /* Once signed out, ask again only when she comes back, perhaps from signing in elsewhere. */
  window.addEventListener("focus", poll);
  window.setInterval(function () { if (!isSignedOut) { poll(); } }, POLL_MS);
  if (!version) { fail("offline"); }
  poll();
})();
