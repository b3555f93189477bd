/* Fill in the parts of Today that were late, and keep the check-in counts of On now current. */
(function () {
  "use strict";
  var RETRY_SECONDS = [1, 3, 6, 15, 30], COUNTS_SECONDS = 5;
  var today = document.getElementById("today");
  if (!window.fetch) { return; }

  function refresh(row) {
    var options = { credentials: "same-origin", headers: { Accept: "application/json" } };
    return fetch(row.getAttribute("data-counts"), options)
      .then(function (response) { return response.json(); })
      .then(function (body) {
        var came = body.counts.there + body.counts.left, expected = body.counts.expected;
        row.querySelector("rect").setAttribute("width", (expected ? 100 * came / expected : 0) + "%");
        row.querySelector("span").textContent =
          row.getAttribute("data-text").replace("{came}", came).replace("{expected}", expected);
        var atDoor = row.querySelector("[data-at-door]"), waiting = atDoor.querySelector("span");
        if (waiting.textContent !== String(body.waiting)) { waiting.textContent = body.waiting; }
        atDoor.hidden = !body.waiting;
      });
  }

  /* The Live badge shows only while the counts are current. */
  function showLive(isLive) {
    var badge = today.querySelector("[data-live]");
    if (badge) { badge.hidden = !isLive; }
  }

  function refreshAll() {
    if (document.hidden) { return; }
    Promise.all(Array.prototype.map.call(today.querySelectorAll("[data-counts]"), refresh))
      .then(function () { showLive(true); }, function () { showLive(false); });
  }

  /* Where today.css shows the set-up checklist after the tasks, the keyboard reaches it there too. */
  function placeChecklist() {
    var checklist = document.getElementById("first-day");
    if (!checklist || checklist.contains(document.activeElement)) { return; }
    if (window.getComputedStyle(checklist).order === "1") { today.parentNode.appendChild(checklist); }
  }

  function countLate(part) {
    var gap = part.querySelector("[data-missing]");
    return part.querySelectorAll(".late").length + (gap ? Number(gap.getAttribute("data-missing")) : 0);
  }

  /* A part is replaced only by a fuller one, and never while the user is working in it. */
  function fillIn(html) {
    var fresh = new DOMParser().parseFromString(html, "text/html").getElementById("today");
    if (!fresh || !fresh.firstElementChild) { return; }
    /* The month's card moves the figures, so its arrival replaces everything. */
    var bringsCard = fresh.querySelector("#month-end") && !today.querySelector("#month-end");
    var isBusy = today.contains(document.activeElement) || today.querySelector(".ask-once[open]");
    if (!today.firstElementChild || (bringsCard && !isBusy && countLate(fresh) <= countLate(today))) {
      today.innerHTML = fresh.innerHTML;
    }
    ["#today-figures", "#today-main", "#today-panel"].forEach(function (selector) {
      var shown = today.querySelector(selector), part = fresh.querySelector(selector);
      var isInUse = shown.contains(document.activeElement) || shown.querySelector(".ask-once[open], .fold[open]");
      if (!isInUse && countLate(part) < countLate(shown)) { shown.innerHTML = part.innerHTML; }
    });
    placeChecklist();
    showLive(true);
  }

  function askAgain(attempt) {
    var isLate = !today.firstElementChild || countLate(today) > 0;
    var isLoading = isLate && attempt < RETRY_SECONDS.length;
    function askNext() { askAgain(attempt + 1); }
    today.parentNode.classList.toggle("is-loading", isLoading);
    if (!isLoading) { return; }
    window.setTimeout(function () {
      fetch(window.location.href, { credentials: "same-origin", headers: { Accept: "text/html" } })
        .then(function (response) { return response.text(); })
        .then(fillIn)
        .then(askNext, askNext);
    }, 1000 * RETRY_SECONDS[attempt]);
  }

  placeChecklist();
  showLive(true);
  askAgain(0);
  setInterval(refreshAll, 1000 * COUNTS_SECONDS);
  document.addEventListener("visibilitychange", refreshAll);
})();
