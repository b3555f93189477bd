/* Count typing as activity, so that the idle limit does not end a session in a long form. */
(function () {
  "use strict";
  var INTERVAL_MS = 60000;
  var reportedAt = Date.now();
  if (!window.fetch) { return; }
  document.addEventListener("input", function (event) {
    if (!event.isTrusted || Date.now() - reportedAt < INTERVAL_MS) { return; }
    reportedAt = Date.now();
    fetch("/session/renew?next=/healthz", { credentials: "same-origin", keepalive: true })
      .then(function (response) {
        /* Say so now, rather than after the whole form has been filled in. */
        var notice = document.getElementById("session-ended");
        notice.hidden = response.url.indexOf("/sign-in") < 0;
        if (!notice.hidden) { notice.scrollIntoView(); }
      }, function () { /* offline: the next minute tries again */ });
  });
})();
