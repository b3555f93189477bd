/* Refresh the check-in screen's code and counts on the server's schedule, not the device's clock. */
(function () {
  "use strict";
  var screen = document.getElementById("screen");
  if (!screen || !window.fetch) { return; }
  var picture = screen.querySelector("[data-picture]");
  var digits = screen.querySelector("[data-digits]");
  var offlineNotice = screen.querySelector("[data-lost]");
  var atDoor = screen.querySelector("[data-at-door]");
  var full = screen.querySelector("[data-full]");
  var POLL_MS = 5000;
  var timer = null;
  var lastSuccess = Date.now();
  function render(state) {
    if (picture.getAttribute("src") !== state.picture) {
      /* Preload the new image before replacing the old one. */
      var next = new Image();
      next.onload = function () { picture.src = state.picture; digits.textContent = state.digits; };
      next.src = state.picture;
    }
    Object.keys(state.counts).forEach(function (name) {
      var counter = screen.querySelector('[data-count="' + name + '"]');
      if (counter) { counter.textContent = state.counts[name]; }
    });
    var waiting = atDoor.querySelector("span");
    if (waiting.textContent !== String(state.waiting)) { waiting.textContent = state.waiting; }
    atDoor.hidden = !state.waiting;
    lastSuccess = Date.now();
    offlineNotice.hidden = true;
    schedulePoll(Math.min(POLL_MS, state.left + 150));
  }
  function fail() {
    offlineNotice.hidden = Date.now() - lastSuccess < 25000;
    schedulePoll(3000);
  }
  function schedulePoll(wait) {
    window.clearTimeout(timer);
    timer = window.setTimeout(poll, Math.max(500, wait));
  }
  function poll() {
    fetch(screen.getAttribute("data-now"), { credentials: "same-origin", headers: { Accept: "application/json" } })
      .then(function (response) {
        if (response.status === 401) { window.location.reload(); }
        if (!response.ok) { throw new Error("not now"); }
        return response.json();
      })
      .then(render)
      .catch(fail);
  }
  schedulePoll(Math.min(POLL_MS, Number(screen.getAttribute("data-left")) + 150));
  document.addEventListener("visibilitychange", function () { if (!document.hidden) { poll(); keepAwake(); } });
  /* Keep the screen awake if the browser supports it. */
  function keepAwake() {
    if (navigator.wakeLock && navigator.wakeLock.request) {
      navigator.wakeLock.request("screen").catch(function () { /* the screen may dim */ });
    }
  }
  keepAwake();
  if (screen.requestFullscreen) {
    full.hidden = false;
    full.addEventListener("click", function () {
      if (document.fullscreenElement) { document.exitFullscreen(); } else { screen.requestFullscreen(); }
    });
  }
})();
