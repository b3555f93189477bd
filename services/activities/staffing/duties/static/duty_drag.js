/* Drag a name onto another to swap them, or onto a free place to move it. A name's menu does the same. */
(function () {
  "use strict";

  var form = document.getElementById("drag");
  var dragged = null;

  function cellOf(seat) {
    return seat.closest(".duty-cell").dataset.cell;
  }

  /* Return the seat or free place under the pointer, if the dragged name can go there. */
  function findTarget(event) {
    var seat = dragged && event.target.closest && event.target.closest("a.seat[data-person], a.seat.free");
    var isOther = seat && cellOf(seat) !== cellOf(dragged) && seat.dataset.person !== dragged.dataset.person;
    return isOther ? seat : null;
  }

  function highlight(target) {
    document.querySelectorAll(".seat.is-target").forEach(function (seat) { seat.classList.remove("is-target"); });
    if (target) { target.classList.add("is-target"); }
  }

  if (!form) { return; }

  document.addEventListener("dragstart", function (event) {
    dragged = event.target.closest ? event.target.closest("a.seat[data-person]") : null;
    if (dragged) {
      event.dataTransfer.clearData();
      event.dataTransfer.setData("text/plain", "");
      event.dataTransfer.effectAllowed = "move";
    }
  });

  document.addEventListener("dragover", function (event) {
    var target = findTarget(event);
    highlight(target);
    if (target) { event.preventDefault(); }
  });

  document.addEventListener("drop", function (event) {
    var target = findTarget(event);
    if (!target) { return; }
    event.preventDefault();
    var place = cellOf(dragged).split(":");
    form.elements.shift_id.value = place[0];
    form.elements.role_id.value = place[1];
    form.elements.volunteer_id.value = dragged.dataset.person;
    form.elements.other.value = (cellOf(target) + " " + (target.dataset.person || "")).trim();
    form.submit();
  });

  document.addEventListener("dragend", function () {
    dragged = null;
    highlight(null);
  });
})();
