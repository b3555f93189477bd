/* Show that a slow form is still at work, and for how long. Its response replaces the page. */
(function () {
  "use strict";
  if (window.isWorkingLoaded) { return; } /* each slow form of a page loads this file */
  window.isWorkingLoaded = true;
  var AFTER_SECONDS = 2, timer = null, notice = null;
  function stop() {
    window.clearInterval(timer);
    if (notice) { notice.remove(); }
  }
  function start(text) {
    var seconds = 0;
    stop();
    notice = document.body.appendChild(document.createElement("p"));
    notice.className = "working";
    notice.setAttribute("aria-live", "polite");
    notice.addEventListener("click", stop); /* she may have stopped the browser */
    timer = window.setInterval(function () {
      seconds += 1;
      if (seconds < AFTER_SECONDS) { return; }
      if (!notice.firstChild) {
        notice.innerHTML = '<span></span><progress aria-hidden="true"></progress><span aria-hidden="true"></span>';
        notice.firstChild.textContent = text;
      }
      notice.lastChild.textContent = Math.floor(seconds / 60) + ":" + ("0" + seconds % 60).slice(-2);
    }, 1000);
  }
  function onSent(event) {
    var script = event.target.querySelector("script[data-working]");
    if (script && !event.defaultPrevented) { start(script.getAttribute("data-working")); }
  }
  /* The window hears "submit" last. A script that stops it and sends the form later reports "sent". */
  window.addEventListener("submit", onSent);
  window.addEventListener("sent", onSent);
  window.addEventListener("pageshow", stop);
})();
