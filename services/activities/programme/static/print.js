/* Optional "Print" and "Select all" buttons for the sign-in sheet pages. */
(function () {
  "use strict";
  var print = document.getElementById("print"), all = document.getElementById("all");
  if (print) {
    print.hidden = false;
    print.addEventListener("click", function () { window.print(); });
  }
  if (all) {
    all.hidden = false;
    all.addEventListener("click", function () {
      Array.prototype.forEach.call(document.querySelectorAll("input[name=signed]"), function (box) { box.checked = true; });
    });
  }
}());
