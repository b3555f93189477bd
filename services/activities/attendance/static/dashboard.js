/* Poll the attendance counts on the on-site dashboard. */
(function () {
  "use strict";
  var dashboard = document.querySelector("[data-now]");
  if (!dashboard || !window.fetch) { return; }
  function render(counts) {
    Object.keys(counts).forEach(function (name) {
      var counter = dashboard.querySelector('[data-count="' + name + '"]');
      if (counter && counter.textContent !== String(counts[name])) { counter.textContent = counts[name]; }
    });
  }
  function poll() {
    if (document.hidden) { return; }
    fetch(dashboard.getAttribute("data-now"), { credentials: "same-origin", headers: { Accept: "application/json" } })
      .then(function (response) { return response.ok ? response.json() : null; })
      .then(function (body) { if (body && body.counts) { render(body.counts); } })
      .catch(function () { /* offline: keep the previous counts */ });
  }
  window.setInterval(poll, 5000);
})();
