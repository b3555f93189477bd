/* Activity form: add and remove rows without reloading. Without JavaScript the buttons submit it. */
(function () {
  "use strict";
  var form = document.getElementById("sheet");
  if (!form || !window.FormData || !window.DOMParser) { return; }
  function replaceShifts(text) {
    var page = new DOMParser().parseFromString(text, "text/html");
    var fresh = page.getElementById("shifts"), old = document.getElementById("shifts");
    if (!fresh || !old) { return false; }
    old.parentNode.replaceChild(document.importNode(fresh, true), old);
    document.getElementById("shifts").focus();
    return true;
  }
  function submitNormally(button) {
    button.removeAttribute("data-turn");
    button.click();
  }
  form.addEventListener("click", function (event) {
    var button = event.target;
    if (!button.hasAttribute || !button.hasAttribute("data-turn")) { return; }
    event.preventDefault();
    var formData = new FormData(form), request = new XMLHttpRequest();
    if (formData.delete) { formData.delete("picture"); }  /* it stays chosen until the form is saved */
    formData.append("do", button.value);
    request.open("POST", window.location.pathname);
    request.setRequestHeader("Accept", "text/html");
    request.onload = function () { if (request.status !== 200 || !replaceShifts(request.responseText)) { submitNormally(button); } };
    request.onerror = function () { submitNormally(button); };
    request.send(formData);
  });
  /* A browser forgets the chosen picture when the form comes back, so keep a copy and choose it
     again. The token ties the copy to this tab. Opening the form afresh deletes the copy. */
  function keepPicture(database) {
    var input = document.getElementById("f-picture"), notes = document.querySelectorAll("[data-lost-file]");
    function files() { return database.transaction("files", "readwrite").objectStore("files"); }
    input.addEventListener("change", function () {
      var token = String(Math.random());
      window.sessionStorage.setItem("picture-token", token);
      files().put({ token: token, file: input.files[0] }, "picture");
    });
    if (!notes.length) { files().clear(); return; }
    files().get("picture").onsuccess = function (event) {
      var kept = event.target.result, transfer = new DataTransfer();
      if (!kept || !kept.file || kept.token !== window.sessionStorage.getItem("picture-token")) { return; }
      transfer.items.add(kept.file);
      input.files = transfer.files;
      input.dispatchEvent(new Event("input"));
      notes.forEach(function (note) { note.hidden = input.files.length > 0; });
    };
  }
  try {
    var opening = window.indexedDB.open("activity-form");
    opening.onupgradeneeded = function () { opening.result.createObjectStore("files"); };
    opening.onsuccess = function () { keepPicture(opening.result); };
  } catch (error) { /* without storage, the page asks for the file again */ }
  /* Selecting a venue fills in its address, coordinates and radius. */
  var venue = document.getElementById("f-place_id");
  if (venue) {
    venue.addEventListener("change", function () {
      var chosen = venue.options[venue.selectedIndex];
      [["address", "address"], ["latitude", "point.latitude"], ["longitude", "point.longitude"], ["radius", "check_in.radius"]].forEach(function (pair) {
        var value = chosen.getAttribute("data-" + pair[0]);
        if (value) { document.getElementById("f-" + pair[1]).value = value; }
      });
      if (chosen.hasAttribute("data-latitude")) { document.getElementById("f-point.map").value = "wgs84"; }
    });
  }
  /* A shift's end follows its start, so that the shift keeps its length, or else lasts two hours.
     The times are read as UTC, which has no clock changes. */
  var USUAL_LENGTH_MS = 2 * 3600 * 1000;
  function instant(text) { return Date.parse(text.slice(0, 16) + ":00Z"); }
  form.addEventListener("change", function (event) {
    var start = event.target, match = /^(shifts\.\d+)\.start$/.exec(start.name || "");
    if (!match || isNaN(instant(start.value))) { return; }
    var end = document.getElementById("f-" + match[1] + ".end");
    var length = instant(end.value) - instant(start.dataset.before || start.defaultValue);
    start.dataset.before = start.value;
    end.value = new Date(instant(start.value) + (length > 0 ? length : USUAL_LENGTH_MS)).toISOString().slice(0, 16);
  });
})();
