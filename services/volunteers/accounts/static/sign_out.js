/* On sign-out, delete the rosters that offline roll call cached on this device. Shifts with
   unsynced check-ins are kept, because this is their only copy. */
(function () {
  "use strict";
  var store;
  try { store = window.localStorage; if (!store) { return; } } catch (error) { return; }
  function state(name) {
    try { return JSON.parse(store.getItem(name)).state; } catch (error) { return ""; }
  }
  /* Return {shift: {names, open}}: each shift's storage keys and whether it has unsynced entries. */
  function cachedShifts() {
    var shifts = {};
    for (var i = 0; i < store.length; i += 1) {
      var name = store.key(i) || "";
      var part = /^onsite:([0-9a-f]{24}):(tap:)?/.exec(name);
      if (part) {
        var shift = shifts[part[1]] || (shifts[part[1]] = { names: [], open: false });
        shift.names.push(name);
        if (part[2] && ["waiting", "conflict"].indexOf(state(name)) >= 0) { shift.open = true; }
      }
    }
    return shifts;
  }
  var warning = document.getElementById("unsent");
  var all = cachedShifts();
  if (warning) {
    warning.hidden = !Object.keys(all).some(function (shift) { return all[shift].open; });
  }
  document.addEventListener("submit", function (event) {
    if (!/\/sign-out$/.test(event.target.getAttribute("action") || "")) { return; }
    all = cachedShifts();
    Object.keys(all).forEach(function (shift) {
      if (all[shift].open) { return; }
      all[shift].names.forEach(function (name) { store.removeItem(name); });
    });
    /* The cached pages name no volunteer, but they show where the organiser will be. */
    var isNeeded = Object.keys(all).some(function (shift) { return all[shift].open; });
    if (window.caches && !isNeeded) { window.caches.delete("onsite-1"); }
  });
})();
