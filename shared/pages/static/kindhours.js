/* Progressive enhancements. Every page works without this script. */
(function () {
  "use strict";
  /* Prevent double submission. */
  document.addEventListener("submit", function (event) {
    var form = event.target;
    if (form.getAttribute("data-sent")) { event.preventDefault(); return; }
    form.setAttribute("data-sent", "1");
    /* A download leaves the page in place, so the errors of the last attempt must go. */
    if (form.querySelector(".wrong[id]") && !event.defaultPrevented) {
      Array.prototype.forEach.call(document.querySelectorAll("#trouble, .wrong[id]"), function (error) { error.hidden = true; });
      Array.prototype.forEach.call(form.querySelectorAll("[aria-invalid]"), function (field) {
        field.removeAttribute("aria-invalid");
        field.classList.remove("is-invalid");
      });
    }
    window.setTimeout(function () { form.removeAttribute("data-sent"); }, 8000);
  });
  function release(forms) {
    for (var i = 0; i < forms.length; i += 1) { forms[i].removeAttribute("data-sent"); }
  }
  window.addEventListener("pageshow", function () { release(document.querySelectorAll("form[data-sent]")); });
  /* After the browser's Stop, a form can be sent again at once. */
  if (window.navigation) {
    window.navigation.addEventListener("navigate", function (event) {
      var sent = document.querySelectorAll("form[data-sent]");
      event.signal.addEventListener("abort", function () { release(sent); });
    });
  }
  /* Store a sign-up, check-in or check-out until the next page, in case resend.js needs it. */
  var RESENT_PATHS = /^\/(c\/.+|activities\/.+\/(sign-up|form))$/;
  function storePending(form) {
    try {
      window.sessionStorage.removeItem("pending-form");
      var url = form && form.method === "post" && new URL(form.action), fields = [];
      if (!url || !RESENT_PATHS.test(url.pathname)) { return; }
      new FormData(form).forEach(function (value, name) { fields.push([name, value]); });
      window.sessionStorage.setItem("pending-form", JSON.stringify({ action: url.pathname + url.search, path: url.pathname, fields: fields, at: Date.now() }));
    } catch (error) { /* without storage, the error page explains how to resend */ }
  }
  document.addEventListener("submit", function (event) { storePending(event.target); });
  if (!document.getElementById("resend")) { storePending(null); }
  /* Name each field in the error summary, which is rendered before the fields' labels are known. */
  Array.prototype.forEach.call(document.querySelectorAll("#trouble li a"), function (link) {
    var field = document.getElementById(link.getAttribute("href").slice(1));
    var label = field && (field.labels ? field.labels[0] : field.querySelector("legend"));
    var name = label && label.firstChild && label.firstChild.textContent.trim();
    if (/。$| .+ .+\.$/.test(name)) { return; } /* a whole sentence is no name */
    var colon = document.documentElement.lang === "en" ? ": " : "：";
    if (name && link.textContent.indexOf(name) < 0) { link.before(name + colon); }
  });
  /* List the errors in the order of their fields. Those without a field stay first. */
  Array.prototype.forEach.call(document.querySelectorAll("#trouble ul"), function (list) {
    var links = Array.prototype.slice.call(list.querySelectorAll("li a"));
    Array.prototype.forEach.call(document.querySelectorAll("[id^='f-']"), function (field) {
      links.forEach(function (link) {
        if (link.getAttribute("href") === "#" + field.id) { list.appendChild(link.parentNode); }
      });
    });
  });
  /* Focus the error summary so that screen readers announce it. */
  var errorSummary = document.querySelector("#trouble, .conflict");
  if (errorSummary) { errorSummary.focus(); }
  /* Ignore auto-repeat of Enter. Escape closes a confirmation and restores focus, except during IME
     composition. */
  document.addEventListener("keydown", function (event) {
    var at = event.target;
    if (event.repeat && event.key === "Enter" && /^(BUTTON|SUMMARY)$/.test(at.tagName)) { event.preventDefault(); }
    if (event.key !== "Escape" || event.isComposing || event.defaultPrevented) { return; }
    while (at && !(/ask-once/.test(at.className) && at.open)) { at = at.parentNode; }
    if (!at) { return; }
    at.open = false;
    at.querySelector("summary").focus();
  });
  /* The quick exit blanks the page and replaces its history entry. It is in this file so that no
     cached file name betrays the visit. */
  var exit = document.getElementById("quick-exit");
  function blank() { document.body.innerHTML = ""; }
  function leave(event) { event.preventDefault(); blank(); window.location.replace(exit.href); }
  if (exit) {
    exit.addEventListener("click", leave);
    window.addEventListener("pagehide", blank);
    window.addEventListener("pageshow", function (event) {
      if (event.persisted) { window.location.replace(window.location.pathname); }
    });
    /* Make the browser forget the form that led here, so that Back cannot send it again. */
    if (exit.hasAttribute("data-forget")) { window.history.replaceState(null, "", window.location.href); }
  }
  /* Submit the form when a data-go field changes. */
  document.addEventListener("change", function (event) {
    var field = event.target;
    if (!field.form || !field.hasAttribute("data-go")) { return; }
    field.form.dispatchEvent(new Event("sent", { bubbles: true })); /* for working.js */
    field.form.submit();
  });
})();

/* The one place that deletes the rosters which the day's page saved on this device. A roster goes when it
   expires, when any such page is forbidden, or when the session ends. Unsent or refused taps keep it. */
(function () {
  "use strict";
  var store;
  try { store = window.localStorage; if (!store) { return; } } catch (blocked) { return; }
  function read(name) {
    try { return JSON.parse(store.getItem(name)) || {}; } catch (broken) { return {}; }
  }
  function keys(prefix) {
    return Object.keys(store).filter(function (name) { return name.indexOf(prefix) === 0; });
  }
  function prefixOf(name) { return "onsite:" + name.split(":")[1] + ":"; }
  function openTaps(prefix) {
    return keys(prefix).map(read).filter(function (tap) { return /^(waiting|conflict)$/.test(tap.state); });
  }
  /* A cached page names no volunteer, but it shows where the organiser will be. */
  function deleteCachedPage(prefix) {
    if (!window.caches) { return; }
    window.caches.open("onsite-1").then(function (cache) { return cache.delete("/onsite/" + prefix.split(":")[1] + "/offline"); });
  }
  function deleteExpired() {
    var isForbidden = document.getElementById("forbidden") && location.pathname.indexOf("/onsite/") === 0;
    keys("onsite:").forEach(function (name) {
      var prefix = prefixOf(name), roster = read(name);
      var isOver = isForbidden || new Date(roster.phone_expires_at || roster.until) <= new Date();
      if (name !== prefix + "roster" || !isOver || openTaps(prefix).length) { return; }
      keys(prefix + "tap:").concat(name).forEach(function (other) { store.removeItem(other); });
      deleteCachedPage(prefix);
      window.dispatchEvent(new Event("roster-deleted"));
    });
  }
  /* Open taps are the only copy of an attendance, so they stay, with only the people whom they concern. */
  function deleteAll() {
    var hasOpenTaps = openTaps("onsite:").length > 0;
    if (window.caches && !hasOpenTaps) { window.caches.delete("onsite-1"); }
    keys("onsite:").forEach(function (name) {
      var prefix = prefixOf(name), taps = openTaps(prefix), roster = read(name);
      if (!taps.length && hasOpenTaps) { deleteCachedPage(prefix); }
      if (!taps.length) { store.removeItem(name); return; }
      if (name !== prefix + "roster") { return; }
      roster.people = (roster.people || []).filter(function (person) {
        return taps.some(function (tap) { return tap.sign_up_id ? tap.sign_up_id === person.id : tap.number && tap.number === person.number; });
      });
      roster.phone_expires_at = 1;
      store.setItem(name, JSON.stringify(roster));
    });
  }
  /* Each page names its session, or "" for none. However a session ends, the next page names another.
     The guided tour's frames have sessions of their own. */
  var session = document.querySelector("meta[name=session]");
  if (session && window.top === window) {
    var earlier = store.getItem("session");
    if (!session.content || (earlier && earlier !== session.content)) { deleteAll(); }
    if (session.content) { store.setItem("session", session.content); } else { store.removeItem("session"); }
  }
  var warning = document.getElementById("unsent");
  if (warning) { warning.hidden = !openTaps("onsite:").length; }
  deleteExpired();
  window.setInterval(deleteExpired, 60000);
  window.addEventListener("roster-expired", deleteExpired);
})();
