/* The optional "Select all" button of a sign-in sheet that is being entered. */
(function () {
  "use strict";
  var all = document.getElementById("all");
  if (!all) { return; }
  all.hidden = false;
  all.addEventListener("click", function () {
    Array.prototype.forEach.call(document.querySelectorAll("input[name=signed]"), function (box) { box.checked = true; });
  });
}());
