/* A closed fold shows the present values of its controls (fold_values.html). */
(function () {
  "use strict";
  function describe(control) {
    if (control.matches("fieldset")) {
      var option = control.querySelector(":checked");
      return option ? option.labels[0].textContent.trim() : "";
    }
    if (control.type === "checkbox" && !control.checked) { return ""; }
    if (control.type === "date" && control.valueAsDate) {
      var locale = document.documentElement.lang.indexOf("zh") === 0 ? "zh-CN" : "en-GB";
      return control.valueAsDate.toLocaleDateString(locale, { dateStyle: "medium", timeZone: "UTC" });
    }
    return control.options && control.value ? control.selectedOptions[0].text.trim() : control.value;
  }
  function refresh(isAffected) {
    document.querySelectorAll("[data-shows]").forEach(function (part) {
      var control = document.getElementById(part.dataset.shows);
      if (!control || !isAffected(control)) { return; }
      var text = describe(control);
      part.textContent = text ? part.dataset.format.split("{}").join(text) : part.dataset.blank || "";
    });
  }
  document.addEventListener("change", function (event) {
    refresh(function (control) { return control.contains(event.target); });
  });
  /* The heading of a pasted list has filled in some fields. */
  document.addEventListener("prefilled", function () { refresh(Boolean); });
})();
