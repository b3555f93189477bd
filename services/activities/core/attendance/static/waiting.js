/* Open the volunteer's attendance page as soon as the organiser has decided on her.
   A crowd may wait at once, so each phone asks less often as time passes, and not while hidden. */
(function () {
  "use strict";
  var waiting = document.getElementById("waiting");
  if (!waiting || !window.fetch) { return; }
  var pageUrl = waiting.getAttribute("data-page");
  var FIRST_PAUSE_MS = 4000;
  var LONGEST_PAUSE_MS = 15000;
  var pause = FIRST_PAUSE_MS;
  var timer = null;

  function schedulePoll() {
    window.clearTimeout(timer);
    /* The random part keeps phones that arrived together from asking together. */
    timer = window.setTimeout(poll, pause * (0.75 + Math.random() / 2));
    pause = Math.min(LONGEST_PAUSE_MS, pause + 1000);
  }

  function isStillWaiting(response) {
    /* Her session has ended or her sign-up is gone. The page says what to do. */
    if (response.status === 401 || response.status === 404) { return false; }
    if (!response.ok) { return true; }
    return response.json().then(function (state) { return state.is_waiting; });
  }

  function poll() {
    if (document.hidden) { return; }
    fetch(pageUrl + "/now", { credentials: "same-origin", headers: { Accept: "application/json" } })
      .then(isStillWaiting)
      .then(function (isWaiting) {
        if (isWaiting) { schedulePoll(); } else { window.location.replace(pageUrl); }
      })
      .catch(schedulePoll);
  }

  document.addEventListener("visibilitychange", poll);
  schedulePoll();
})();
