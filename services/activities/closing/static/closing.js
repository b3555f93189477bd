/* Submit an unsaved summary with the results form, since it cannot be edited after closing. */
(function () {
  "use strict";
  var text = document.getElementById("f-summary");
  var form = document.getElementById("results-form");
  if (!text || !form) { return; }
  form.addEventListener("submit", function () {
    var copy = form.querySelector("textarea[name=summary]") || document.createElement("textarea");
    if (text.value === text.defaultValue && !text.hasAttribute("data-unsaved")) { return; }
    copy.name = "summary";
    copy.hidden = true;
    copy.value = text.value;
    form.appendChild(copy);
  });
}());
