/* Recalculate the worked example while the rules are typed. Without this script, a button does. */
(function () {
  "use strict";
  var PAUSE_MILLISECONDS = 500;
  var example = document.getElementById("example");
  var preview = document.getElementById("preview");
  var form = example.closest("form");
  var latest = 0;
  var timer;

  function recalculate() {
    var fields = new FormData(form);
    var request = latest += 1;
    fields.set("step", "preview");
    fetch(window.location.href, { method: "POST", body: new URLSearchParams(fields) })
      .then(function (response) { return response.text(); })
      .then(function (html) {
        if (request !== latest) { return; }
        example.innerHTML = new DOMParser().parseFromString(html, "text/html").getElementById("example").innerHTML;
      })
      .catch(function () { preview.hidden = false; });
  }

  preview.hidden = true;
  form.addEventListener("input", function () {
    window.clearTimeout(timer);
    timer = window.setTimeout(recalculate, PAUSE_MILLISECONDS);
  });
})();
