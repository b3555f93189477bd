/* Count typing as activity, so that the idle limit does not end a session in a long form. */
(function () {
  "use strict";
  var INTERVAL_MS = 60000;
  var reportedAt = Date.now();
  var notice = document.getElementById("session-ended");
  if (!window.fetch) { return; }
  document.addEventListener("input", function (event) {
    if (!event.isTrusted || !notice.hidden || Date.now() - reportedAt < INTERVAL_MS) { return; }
    reportedAt = Date.now();
    fetch("/session/renew?next=/healthz", { credentials: "same-origin", keepalive: true })
      .then(function (response) {
        /* Say so now, rather than after the whole form has been filled in. */
        notice.hidden = response.url.indexOf("/sign-in") < 0;
        if (!notice.hidden) { notice.scrollIntoView(); }
      }, function () { /* offline: the next minute tries again */ });
  });

  /* A new session has a new CSRF token. Take it only if the same person signed in, so that on a
     shared computer her form is not sent as somebody else's. */
  function resume() {
    if (notice.hidden || document.hidden) { return; }
    fetch("/me", { credentials: "same-origin", cache: "no-store" })
      .then(function (response) { return response.text(); })
      .then(function (html) {
        var page = new DOMParser().parseFromString(html, "text/html");
        var current = page.getElementById(notice.id);
        if (!current || current.getAttribute("data-account") !== notice.getAttribute("data-account")) { return; }
        var token = page.querySelector("meta[name=csrf]").content;
        document.querySelector("meta[name=csrf]").content = token;
        Array.prototype.forEach.call(document.querySelectorAll("input[name=csrf]"), function (field) { field.value = token; });
        notice.hidden = true;
      }, function () { /* offline: sending the form tries again */ });
  }
  window.addEventListener("focus", resume);
  document.addEventListener("visibilitychange", resume);
  /* Until then, sending would only lose the text. */
  window.addEventListener("submit", function (event) {
    if (notice.hidden || event.defaultPrevented || !event.target.elements.csrf) { return; }
    event.preventDefault();
    event.target.removeAttribute("data-sent");
    notice.scrollIntoView();
    resume();
  });
})();
