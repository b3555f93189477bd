/* Keep the preview of a register in step with the columns that are being edited. */
(function () {
  "use strict";
  var preview = document.getElementById("preview");
  var form = preview.closest("form");

  function update(heading) {
    var slot = heading.dataset.slot;
    var prefix = "columns." + slot + ".";
    var name = form.elements[prefix + "name"].value.trim();
    var unit = form.elements[prefix + "unit"].value.trim();
    var hasUnit = unit && /number$/.test(form.elements[prefix + "kind"].value) && name.indexOf(unit) < 0;
    var removal = form.elements[prefix + "is_hidden"];
    if (name) { heading.textContent = hasUnit ? name + " (" + unit + ")" : name; }
    preview.querySelectorAll("[data-slot='" + slot + "']").forEach(function (cell) {
      cell.hidden = !name || Boolean(removal && removal.checked);
    });
  }

  form.addEventListener("input", function (event) {
    var slot = /^columns\.(\w+)\./.exec(event.target.name);
    if (slot) { update(preview.querySelector("th[data-slot='" + slot[1] + "']")); }
  });
})();
