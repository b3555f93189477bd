/* The server writes the text and hides protected names in it, so edits are saved before a copy. */
(function () {
  "use strict";
  var save = document.getElementById("save-to-copy");

  function isEdited(field) {
    if (field.type === "checkbox") return field.checked !== field.defaultChecked;
    return /^(text|textarea|number|date)$/.test(field.type) && field.value !== field.defaultValue;
  }

  document.addEventListener("click", function (event) {
    if (!event.target.closest("[data-copy]")) return;
    if (save.hasAttribute("data-unsaved") || [].some.call(save.form.elements, isEdited)) {
      event.stopPropagation();
      save.click();
    }
  }, true);

  /* Some browsers do not unfold the section that a remark links to. */
  document.addEventListener("click", function (event) {
    var link = event.target.closest(".bulletin-remarks a[href^='#']");
    var field = link && document.getElementById(link.hash.slice(1));
    if (field) field.closest("details").open = true;
  });
})();
