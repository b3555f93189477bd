/* Propose the full menu to a county or a city, and the short one to the others, until she chooses. */
(function () {
  "use strict";
  var level = document.querySelector("[name=level]");
  var boxes = document.querySelectorAll("[name=used_areas]");
  var hasChosen = false;
  if (!level) { return; }
  boxes.forEach(function (box) { box.addEventListener("change", function () { hasChosen = true; }); });
  level.addEventListener("change", function () {
    var hasFullMenu = level.value === "county" || level.value === "city";
    if (hasChosen) { return; }
    boxes.forEach(function (box) { box.checked = hasFullMenu || box.defaultChecked; });
  });
})();
