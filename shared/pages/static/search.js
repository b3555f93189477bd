/* Show results under the office's search box while the user types. Enter opens the search page. */
(function () {
  "use strict";

  var PAUSE_MS = 300;
  var box = document.getElementById("everything");
  if (!box || !window.fetch) { return; }
  var field = box.parentNode, panel = document.createElement("div");
  var timer, latest = 0, isComposing = false;
  panel.className = "search-suggestions";
  panel.hidden = true;
  field.appendChild(panel);

  function cancel() {
    window.clearTimeout(timer);
    latest += 1;
  }

  function close() {
    cancel();
    panel.hidden = true;
  }

  function load() {
    var request = latest;
    var query = "?word=" + encodeURIComponent(box.value) + "&lang=" + document.documentElement.lang.slice(0, 2);
    fetch("/office/search/parts/results" + query, { credentials: "same-origin" })
      .then(function (response) { return response.ok && !response.redirected ? response.text() : ""; })
      .catch(function () { return ""; })
      .then(function (html) {
        if (request !== latest) { return; }
        if (panel.contains(document.activeElement)) { box.focus(); }
        panel.innerHTML = html;
        panel.hidden = !html.trim();
      });
  }

  /* An input method's unfinished pinyin is not searched. */
  function schedule() {
    cancel();
    if (!box.value.trim()) { close(); } else if (!isComposing) { timer = window.setTimeout(load, PAUSE_MS); }
  }
  box.addEventListener("compositionstart", function () { isComposing = true; });
  box.addEventListener("compositionend", function () { isComposing = false; schedule(); });
  box.addEventListener("input", schedule);

  field.addEventListener("keydown", function (event) {
    if (isComposing || event.isComposing || panel.hidden) { return; }
    var step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      var stops = [box].concat(Array.prototype.slice.call(panel.querySelectorAll("a.item-title")));
      stops[(Math.max(stops.indexOf(event.target), 0) + step + stops.length) % stops.length].focus();
      event.preventDefault();
    } else if (event.key === "Escape") {
      box.focus();
      close();
      event.preventDefault();
    }
  });

  function closeFromOutside(event) {
    if (!field.contains(event.target)) { close(); }
  }
  document.addEventListener("click", closeFromOutside);
  document.addEventListener("focusin", closeFromOutside);
})();
