/* Finish what a visitor registered for: press the one button that signs her up or checks her in.
   The registration form names the page in this tab's storage, so a link cannot trigger that. */
(function () {
  "use strict";
  var KEY = "after-registration";
  var REPLICATION_MS = 1000;  /* the activities service learns of her account a moment later */
  var registration = document.querySelector("[data-leads-to]");
  try {
    if (registration) {
      registration.addEventListener("click", function () {
        window.sessionStorage.setItem(KEY, registration.getAttribute("data-leads-to"));
      });
      window.sessionStorage.removeItem(KEY);  /* she is still here, so it has not worked yet */
      return;
    }
    var isAwaited = window.sessionStorage.getItem(KEY) === window.location.pathname;
    window.sessionStorage.removeItem(KEY);
    var button = document.querySelector("[data-after-registration]");
    if (isAwaited && button) { window.setTimeout(function () { button.click(); }, REPLICATION_MS); }
  } catch (error) { /* without storage, she presses the button herself */ }
})();
