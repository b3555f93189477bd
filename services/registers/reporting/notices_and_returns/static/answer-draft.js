/* Keep what was typed in a return's answer while the user fetches the table of hours. */
(function () {
  "use strict";
  var KEY = "answer-draft " + window.location.pathname;
  var form = document.querySelector("#answer form");
  var link = form.querySelector("a[data-keeps-draft]");
  /* The revision is kept too, so that an answer which a colleague sent meanwhile is noticed. */
  var KEPT_NAMES = /^(figures\.|rows\.|note$|has_no_rows$|is_rate_checked$|basis$)/;

  function saveDraft() {
    var draft = {};
    Array.prototype.forEach.call(form.elements, function (field) {
      if (KEPT_NAMES.test(field.name)) {
        draft[field.name] = field.type === "checkbox" ? field.checked : field.value;
      }
    });
    try {
      window.sessionStorage.setItem(KEY, JSON.stringify(draft));
      link.removeAttribute("target");
    } catch (blocked) { /* the link opens another tab, and this one keeps what was typed */ }
  }

  function takeDraft() {
    try {
      var draft = JSON.parse(window.sessionStorage.getItem(KEY));
      window.sessionStorage.removeItem(KEY);
      return draft || {};
    } catch (blocked) {
      return {};
    }
  }

  function fill(field, value) {
    var fold = field.closest("details");
    field[field.type === "checkbox" ? "checked" : "value"] = value;
    if (fold && value) { fold.open = true; }
  }

  function addHiddenField(name, value) {
    var field = document.createElement("input");
    field.type = "hidden";
    field.name = name;
    field.value = value;
    form.appendChild(field);
  }

  function restoreDraft() {
    var draft = takeDraft();
    var addRows = form.querySelector("[name=add_rows]");
    var lacksRows = false;
    Object.keys(draft).forEach(function (name) {
      var field = form.elements.namedItem(name);
      if (field) {
        fill(field, draft[name]);
      } else if (addRows && name.indexOf("rows.") === 0) {
        addHiddenField(name, draft[name]);
        lacksRows = true;
      }
    });
    /* This button shows the form again with every row that it posts. */
    if (lacksRows) { addRows.click(); }
  }

  if (link) { link.addEventListener("click", saveDraft); }
  window.addEventListener("pageshow", restoreDraft);
})();
