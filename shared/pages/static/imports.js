/* While a review has unsaved changes, say so and hold back the import, which would ignore them. */
(function () {
  "use strict";
  var form = document.getElementById("review");
  if (!form) { return; }
  var cell = form.querySelector(":target .wrong-cell") || document.getElementById("first-error");
  if (cell) {  // bring it into the sheet's frame, without moving the page away from its questions
    var frame = cell.closest(".sheet-frame");
    frame.scrollLeft = cell.offsetLeft + cell.offsetWidth - frame.clientWidth + 16;
    if (!location.hash) { frame.scrollTop = cell.offsetTop - frame.querySelector("thead").offsetHeight - 120; }
  }
  form.addEventListener("input", function () {
    var status = form.querySelector(".unsaved");
    form.classList.add("is-changed");
    status.textContent = status.getAttribute("data-text");
    document.querySelectorAll("form[action$='/decide'] [type=submit], [form=decide]").forEach(function (button) {
      button.disabled = true;
    });
  });
})();
