/* Keep the check-in code in the example's bar up to date without a page load. */
(function () {
  "use strict";
  var panel = document.getElementById("tour-code");
  if (!panel) { return; }

  function update(html) { if (panel.innerHTML !== html) { panel.innerHTML = html; } }

  function schedule() { window.setTimeout(poll, 3000); }

  function poll() {
    if (document.hidden) { schedule(); return; }
    fetch(panel.dataset.source).then(function (response) { return response.text(); }).then(update).then(schedule, schedule);
  }

  schedule();
})();
