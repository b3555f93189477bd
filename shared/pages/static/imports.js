/* While a review has unsaved changes, say so and hold back the import, which would ignore them. */
(function () {
  "use strict";
  var form = document.getElementById("review");
  if (!form) { return; }
  form.addEventListener("input", function () {
    var status = form.querySelector(".unsaved");
    form.classList.add("is-changed");
    status.textContent = status.getAttribute("data-text");
    document.querySelectorAll("form[action$='/decide'] [type=submit], [form=decide]").forEach(function (button) {
      button.disabled = true;
    });
  });
})();
