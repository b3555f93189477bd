/* Show a correction request's total while its times are typed. Without this script, a button does. */
(function () {
  "use strict";
  var PAUSE_MILLISECONDS = 400;
  var effect = document.getElementById("effect");
  var form = effect.closest("form");
  var latest = 0; /* numbers the requests, so that the answer to an earlier one is dropped */
  var timer;

  function showAnswer(html, showsErrors) {
    var page = new DOMParser().parseFromString(html, "text/html");
    var error = page.querySelector("#e-check_in_at, #e-check_out_at");
    effect.innerHTML = page.getElementById("effect").innerHTML;
    if (error && showsErrors) {
      var warning = effect.appendChild(document.createElement("p"));
      warning.className = "alert alert-warning";
      warning.textContent = error.textContent;
    }
  }

  function preview(showsErrors) {
    var fields = new FormData(form);
    var request = latest += 1;
    fields.delete("file");
    fields.set("step", "preview");
    fetch(window.location.href, { method: "POST", body: new URLSearchParams(fields) })
      .then(function (response) { return response.text(); })
      .then(function (html) {
        if (request === latest) { showAnswer(html, showsErrors); }
      })
      .catch(function () { effect.textContent = ""; });
  }

  document.getElementById("preview").remove();
  form.addEventListener("input", function (event) {
    if (event.target.type !== "datetime-local") { return; }
    window.clearTimeout(timer);
    timer = window.setTimeout(function () { preview(true); }, PAUSE_MILLISECONDS);
  });
  /* The recorded times may already lie outside the shift, if she checked out late. */
  if (effect.hasAttribute("data-is-outside")) { preview(false); }
})();
