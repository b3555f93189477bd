/* What was changed in a form of the class "kept" and not saved is saved before another form is sent:
   the page that follows would show it as it was. */
(function () {
  "use strict";
  if (!window.fetch || !window.FormData || !window.Promise) { return; }
  function changed(form) {
    return [].some.call(form.elements, function (one) {
      return one.type === "checkbox" ? one.checked !== one.defaultChecked
        : one.type === "textarea" && one.value !== one.defaultValue;
    });
  }
  function save(form) {
    return fetch(form.action, { method: "POST", body: new FormData(form), credentials: "same-origin" })
      .then(function (response) {
        return response.ok || response.text().then(function (html) { showRefusal(form, html); return false; });
      });
  }
  /* Show a conflict or an error in place, since leaving the page would lose what was typed. */
  function showRefusal(form, html) {
    var page = new DOMParser().parseFromString(html, "text/html");
    var notice = page.querySelector(".conflict, #trouble") || page.querySelector("h1");
    var merged = notice.closest("form"), details = form.closest("details");
    if (details) { details.open = true; }
    if (merged) { form.replaceWith(merged); } else { form.before(notice); }
    notice.focus();
  }
  document.addEventListener("submit", function (event) {
    var form = event.target, button = event.submitter, name = document.createElement("input");
    var others = [].filter.call(document.querySelectorAll("form.kept"), function (one) {
      return one !== form && changed(one);
    });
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
    others.reduce(function (before, one) {
      return before.then(function (saved) { return saved && save(one); });
    }, Promise.resolve(true)).then(send, send);
  });
}());
