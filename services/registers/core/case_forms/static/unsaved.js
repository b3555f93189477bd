/* Save edited forms of class "kept" before another form is submitted, so no edits are lost. */
(function () {
  "use strict";
  if (!window.fetch || !window.FormData || !window.Promise) { return; }
  function changed(form) {
    return form.querySelector(".conflict, [data-unsaved]") || [].some.call(form.elements, function (field) {
      return field.type === "checkbox" ? field.checked !== field.defaultChecked
        : /^(text|textarea|date)$/.test(field.type) && field.value !== field.defaultValue;
    });
  }
  function reveal(form) {
    var details = form.closest("details");
    if (details) { details.open = true; }
  }
  function save(form) {
    var conflict = form.querySelector(".conflict:not([data-confirmed])");
    if (conflict) { reveal(form); conflict.focus(); return false; }
    return fetch(form.action, { method: "POST", body: new FormData(form), credentials: "same-origin" })
      .then(function (response) {
        return response.ok || response.text().then(function (html) { showRefusal(form, html); return false; });
      });
  }
  /* Show a conflict or an error in place, since leaving the page would lose what was typed. */
  function showRefusal(form, html) {
    var page = new DOMParser().parseFromString(html, "text/html");
    var notice = page.querySelector(".conflict, #trouble") || page.querySelector("h1");
    var merged = notice.closest("form");
    reveal(form);
    if (merged) { form.replaceWith(merged); } else { form.before(notice); }
    notice.focus();
  }
  document.addEventListener("submit", function (event) {
    var form = event.target, button = event.submitter, name = document.createElement("input");
    var others = [].filter.call(document.querySelectorAll("form.kept"), function (other) {
      return other !== form && changed(other);
    });
    /* Only a form's own Save button may overwrite a colleague's change. */
    var conflict = form.querySelector(".conflict");
    if (conflict && !(button && button.name)) { conflict.setAttribute("data-confirmed", ""); }
    if (!others.length) { return; }
    function send(allSaved) {
      if (!allSaved) { form.removeAttribute("data-sent"); return; }
      if (button && button.name) {
        name.type = "hidden"; name.name = button.name; name.value = button.value;
        form.appendChild(name);
      }
      form.submit();
    }
    event.preventDefault();
    others.reduce(function (before, other) {
      return before.then(function (saved) { return saved && save(other); });
    }, Promise.resolve(true)).then(send, send);
  });
}());
