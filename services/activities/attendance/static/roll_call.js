/* Roll call: update rows in place and search while typing. Without JavaScript the page reloads. */
(function () {
  "use strict";
  var list = document.getElementById("people");
  if (!list || !window.fetch) { return; }
  var shift = list.getAttribute("data-shift");
  var notice = document.getElementById("roll-lost");
  var field = document.getElementById("q");
  var counts = document.querySelector(".counts");

  function encoded(form) {
    var pairs = [];
    for (var i = 0; i < form.elements.length; i += 1) {
      var element = form.elements[i];
      if (element.name) { pairs.push(encodeURIComponent(element.name) + "=" + encodeURIComponent(element.value)); }
    }
    return pairs.join("&");
  }
  function showNotice(key) {
    notice.textContent = notice.getAttribute("data-" + key);
    notice.hidden = false;
  }
  function queueOffline(form) {
    /* Offline: queue the tap on this device if the roster has been downloaded. */
    var action = form.elements.action && form.elements.action.value;
    var person = form.elements.sign_up_id.value;
    if (action && window.OfflineStore && window.OfflineStore.roster(shift)) {
      try {
        window.OfflineStore.tap(shift, { action: action, sign_up_id: person });
        var line = document.getElementById("p-" + person);
        if (line) { line.className += " kept"; }
        showNotice("kept");
        return;
      } catch (full) { /* reported below */ }
    }
    showNotice("lost");
  }
  function refreshCounts() {
    fetch(counts.getAttribute("data-now"), { credentials: "same-origin", headers: { Accept: "application/json" } })
      .then(function (response) { return response.ok ? response.json() : null; })
      .then(function (body) {
        if (!body) { return; }
        Object.keys(body.counts).forEach(function (name) {
          var counter = counts.querySelector('[data-count="' + name + '"]');
          if (counter) { counter.textContent = body.counts[name]; }
        });
      })
      .catch(function () { /* keep the previous counts */ });
  }
  document.addEventListener("submit", function (event) {
    var form = event.target;
    if (event.defaultPrevented || String(form.className).indexOf("roll-action") < 0) { return; }
    event.preventDefault();
    var line = document.getElementById("p-" + form.elements.sign_up_id.value);
    fetch(form.getAttribute("action"), {  /* form.action is shadowed by a field named action */
      method: "POST",
      credentials: "same-origin",
      headers: { "Content-Type": "application/x-www-form-urlencoded", "X-Part": "1", Accept: "text/html" },
      body: encoded(form)
    }).then(function (response) {
      if (response.redirected || [200, 409, 422].indexOf(response.status) < 0) {
        form.removeAttribute("data-sent");
        HTMLFormElement.prototype.submit.call(form);  /* let the full page show the error */
        return null;
      }
      return response.text();
    }).then(function (text) {
      if (text === null) { return; }
      notice.hidden = true;
      var holder = document.createElement("ul");
      holder.innerHTML = text;
      var fresh = holder.querySelector(".person");
      if (fresh && line) {
        line.parentNode.replaceChild(fresh, line);
        var next = fresh.querySelector(".btn-lg") || fresh.querySelector(".btn");
        if (next) { next.focus(); }
      }
      refreshCounts();
    }, function () {
      form.removeAttribute("data-sent");
      queueOffline(form);
    });
  });

  var searchTimer = null;
  var query = field.value;
  function find() {
    if (field.value === query) { return; }
    query = field.value;
    var filterParam = field.form.elements.show ? "&show=" + field.form.elements.show.value : "";
    fetch(list.getAttribute("data-roll") + "?part=1&q=" + encodeURIComponent(query) + filterParam, {
      credentials: "same-origin", headers: { Accept: "text/html" }
    }).then(function (response) { return response.ok && !response.redirected ? response.text() : null; })
      .then(function (text) { if (text !== null && field.value === query) { list.innerHTML = text; } })
      .catch(function () { showNotice("lost"); });
  }
  field.addEventListener("input", function () {
    window.clearTimeout(searchTimer);
    searchTimer = window.setTimeout(find, 350);
  });
  window.setInterval(function () { if (!document.hidden) { refreshCounts(); } }, 10000);
})();
