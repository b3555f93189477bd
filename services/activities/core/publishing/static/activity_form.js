/* Activity form: add and remove rows without reloading. Without JavaScript the buttons submit it. */
(function () {
  "use strict";
  var form = document.getElementById("sheet");
  if (!form || !window.FormData || !window.DOMParser) { return; }
  form.querySelector(".form-footer > button").formNoValidate = false;
  function replaceShifts(text) {
    var page = new DOMParser().parseFromString(text, "text/html");
    if (!page.getElementById("shifts")) { return false; }
    form.querySelectorAll("[data-rows]").forEach(function (old) {
      old.parentNode.replaceChild(document.importNode(page.getElementById(old.id), true), old);
    });
    document.getElementById("shifts").focus();
    document.dispatchEvent(new Event("prefilled"));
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
  /* Those who sign up for a class are learners. A role that was renamed is the organiser's own. */
  form.addEventListener("change", function (event) {
    var names = document.getElementById("role-names");
    if (!names || !event.target.closest("#f-nature")) { return; }
    var isClass = form.elements.nature.value === "class";
    var from = isClass ? "service" : "training", to = isClass ? "training" : "service";
    form.querySelectorAll("[name$='.roles.0.gives']").forEach(function (gives) {
      var name = form.elements[gives.name.replace(/gives$/, "name")];
      var hasOtherRoles = form.elements[gives.name.replace(/0\.gives$/, "1.gives")];
      if (hasOtherRoles || gives.value !== from || name.value !== names.dataset[from]) { return; }
      gives.value = to;
      name.value = names.dataset[to];
    });
  });
  /* A role that counts as training makes it a class. */
  form.addEventListener("input", function (event) {
    var choice = document.getElementById("f-nature-class");
    if (choice && /\.gives$/.test(event.target.name || "") && event.target.value === "training") { choice.checked = true; }
  });
  /* Selecting a venue fills in its address, coordinates and radius, unless she has typed a location. */
  var venue = document.getElementById("f-place_id");
  function isVenuesAddress(text) {
    return Array.prototype.some.call(venue.options, function (option) { return option.getAttribute("data-address") === text; });
  }
  if (venue) {
    venue.addEventListener("change", function () {
      var location = document.getElementById("f-address").value.trim();
      if (location && !isVenuesAddress(location)) { return; }
      var chosen = venue.options[venue.selectedIndex];
      [["address", "address"], ["latitude", "point.latitude"], ["longitude", "point.longitude"], ["radius", "check_in.radius"]].forEach(function (pair) {
        var value = chosen.getAttribute("data-" + pair[0]);
        if (value) { document.getElementById("f-" + pair[1]).value = value; }
      });
      if (chosen.hasAttribute("data-latitude")) { document.getElementById("f-point.map").value = "wgs84"; }
    });
  }
  /* A shift's end follows its start, so that the shift keeps its length, or else lasts two hours.
     An end date follows too, but is never filled in unseen. The times are read as UTC, which has no
     clock changes. */
  var USUAL_LENGTH_MS = 2 * 3600 * 1000;
  function instant(day, time) { return Date.parse(day + "T" + time.slice(0, 5) + ":00Z"); }
  function before(input) { return input.dataset.before || input.defaultValue; }
  form.addEventListener("change", function (event) {
    var match = /^(shifts\.\d+\.)(day|start)$/.exec(event.target.name || "");
    if (!match) { return; }
    function field(name) { return document.getElementById("f-" + match[1] + name); }
    var day = field("day"), start = field("start"), end = field("end"), endDay = field("end_day");
    var startsAt = instant(day.value, start.value);
    if (isNaN(startsAt)) { return; }
    var length = instant(endDay.value || before(day), end.value) - instant(before(day), before(start));
    day.dataset.before = day.value;
    start.dataset.before = start.value;
    if (event.target === day && !endDay.value) { return; }
    var endsAt = new Date(startsAt + (length > 0 ? length : USUAL_LENGTH_MS)).toISOString();
    end.value = endsAt.slice(11, 16);
    if (endDay.value) { endDay.value = endsAt.slice(0, 10); }
  });
})();
