/* Preview a correction as it is typed. The server counts; this script only shows its answer. */
(function () {
  "use strict";
  var form = document.getElementById("correction");
  if (!form || !window.fetch) { return; }
  var PAUSE_MS = 350;
  var POLL_MS = 500;
  var MAX_POLLS = 12;
  var url = form.getAttribute("action");
  var timer = null;
  var latest = 0; /* numbers the edits, so that the answer to an earlier one is dropped */

  function fetchForm(options) {
    options.headers = { Accept: "text/html" };
    return fetch(url, options).then(function (response) { return response.text(); }).then(function (html) {
      return new DOMParser().parseFromString(html, "text/html");
    });
  }

  function showPreview(page) {
    var fresh = page.getElementById("correction");
    Array.from(form.querySelectorAll("[data-live]")).forEach(function (element) {
      var replacement = page.getElementById(element.id);
      var focused = element.contains(document.activeElement) && document.activeElement;
      /* Replacing a field would lose what is being typed in it. */
      if (!replacement || (focused && focused.type !== "radio")) { return; }
      element.innerHTML = replacement.innerHTML;
      if (focused) { Array.from(form.querySelectorAll("[name='" + focused.name + "']:checked")).forEach(function (radio) { radio.focus(); }); }
    });
    var bar = form.querySelector(".correct-bar");
    Object.assign(bar.dataset, fresh.querySelector(".correct-bar").dataset);
    Array.from(form.querySelectorAll("#trouble, #review-effect")).forEach(function (alert) { alert.remove(); });
  }

  function preview() {
    var edit = latest;
    var body = new URLSearchParams(new FormData(form));
    body.set("do", "check");
    fetchForm({ method: "POST", body: body }).then(function (page) {
      if (edit === latest) { showPreview(page); }
    }).catch(function () {
      /* Without a preview the bar stays in sight, and Save shows the effect or the error. */
      form.classList.remove("is-live");
    });
  }

  form.addEventListener("input", function (event) {
    var input = event.target;
    if (input.name === "reason") { return; }
    if (/^(edit|add)\./.test(input.name)) {
      var field = input.checked && findEditor(input).querySelector(".form-control");
      if (field) { field.focus(); }
      return;
    }
    var twin = form.elements[input.name + ".was"];
    if (twin) { input.classList.toggle("is-changed", input.value !== twin.value); }
    latest += 1;
    window.clearTimeout(timer);
    timer = window.setTimeout(preview, input.type === "checkbox" || input.type === "radio" ? 0 : PAUSE_MS);
  });

  function findEditor(box) {
    var row = box.closest(".correct-row");
    if (row) { return row.nextElementSibling; }
    return box.closest(".correct-shift").querySelector(/^add/.test(box.name) ? ".correct-extras" : ".correct-shift-times");
  }

  /* Show a saved correction as soon as it is in effect, unless the user has begun another. */
  function poll(count) {
    if (!form.hasAttribute("data-crediting") || count >= MAX_POLLS) { return; }
    window.setTimeout(function () {
      fetchForm({}).then(function (page) {
        var fresh = page.getElementById("correction");
        if (!fresh || latest) { return; }
        form.innerHTML = fresh.innerHTML;
        form.toggleAttribute("data-crediting", fresh.hasAttribute("data-crediting"));
        [".page-subtitle", "#correction ~ .with-panel"].forEach(function (selector) {
          var part = document.querySelector(selector); /* these show the shift's times too */
          if (part) { part.innerHTML = page.querySelector(selector).innerHTML; }
        });
        poll(count + 1);
      }).catch(function () { /* the next visit shows it */ });
    }, POLL_MS * (count + 1));
  }

  form.classList.add("is-live");
  poll(0);
})();
