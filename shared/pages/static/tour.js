/* Keep the tour's check-in code, countdown and step up to date without a page load. */
(function () {
  "use strict";
  var panel = document.getElementById("tour-step");
  if (!panel) { return; }

  function update(html) {
    var latest = document.createElement("div");
    latest.innerHTML = html;
    var step = latest.querySelector("[data-state]"), current = panel.querySelector("[data-state]");
    if (!step) { return; }
    if (!current || current.dataset.state !== step.dataset.state) { panel.replaceChildren(step); return; }
    /* Within a step, leave the buttons in place so that they keep the keyboard focus. */
    step.querySelectorAll("[data-live]").forEach(function (source) {
      var target = current.querySelector('[data-live="' + source.dataset.live + '"]');
      if (target && target.textContent !== source.textContent) { target.textContent = source.textContent; }
    });
    var digits = current.querySelector("[name=digits]");
    if (digits) { digits.value = current.querySelector(".tour-code").textContent; }
  }

  function schedule() { window.setTimeout(poll, 1000); }

  function poll() {
    if (document.hidden) { schedule(); return; }
    fetch(panel.dataset.source).then(function (response) { return response.text(); }).then(update).then(schedule, schedule);
  }

  schedule();
})();
