/* Keep the check-in counts of the On now card current. Its Live badge shows only while they are. */
(function () {
  "use strict";
  var card = document.getElementById("on-now");
  if (!card || !window.fetch) { return; }
  var badge = card.querySelector("[data-live]");

  function refresh(row) {
    var options = { credentials: "same-origin", headers: { Accept: "application/json" } };
    return fetch(row.getAttribute("data-counts"), options)
      .then(function (response) { return response.json(); })
      .then(function (body) {
        var came = body.counts.there + body.counts.left, expected = body.counts.expected;
        row.querySelector("rect").setAttribute("width", (expected ? 100 * came / expected : 0) + "%");
        row.querySelector("span").textContent =
          row.getAttribute("data-text").replace("{came}", came).replace("{expected}", expected);
      });
  }

  function refreshAll() {
    if (document.hidden) { return; }
    Promise.all(Array.prototype.map.call(card.querySelectorAll("[data-counts]"), refresh))
      .then(function () { badge.hidden = false; }, function () { badge.hidden = true; });
  }

  badge.hidden = false;
  setInterval(refreshAll, 15000);
  document.addEventListener("visibilitychange", refreshAll);
})();
