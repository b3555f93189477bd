/* The kiosk's keypad and camera. A USB scanner types into the field, which keeps the focus. */
(function () {
  "use strict";
  var IDLE_MS = 30000, CAMERA = "kiosk-camera";
  var form = document.getElementById("kiosk"), field = form.elements.code;
  var keypad = form.querySelector(".keypad"), notice = document.querySelector(".notice");
  var camera = document.querySelector("[data-scan-box] button");
  var seconds = Number(document.querySelector(".kiosk").getAttribute("data-seconds"));
  var idleTimer;

  /* The next person must not find half a code. */
  function clearWhenIdle() {
    window.clearTimeout(idleTimer);
    idleTimer = window.setTimeout(function () { field.value = ""; dropQuestion(); }, IDLE_MS);
  }
  /* Nor may she answer the last person's question. It keeps its space while she is typing. */
  function dropQuestion() {
    Array.prototype.forEach.call(document.querySelectorAll("[data-question]"), function (part) {
      if (field.value && !form.contains(part)) { part.style.visibility = "hidden"; } else { part.remove(); }
    });
  }
  field.addEventListener("input", clearWhenIdle);
  keypad.addEventListener("click", function (event) {
    var key = event.target.getAttribute("data-key");
    if (!key) { return; }
    field.value = key === "clear" ? "" : key === "delete" ? field.value.slice(0, -1) : field.value + key;
    clearWhenIdle();
  });
  /* A click made by the keyboard has no detail, and leaves the focus where it is. */
  document.addEventListener("click", function (event) { if (event.detail) { field.focus(); } });
  keypad.hidden = false;
  field.setAttribute("inputmode", "none");
  field.focus({ preventScroll: true });

  window.QrScanner.onScan = function (text) {
    field.value = text;
    form.querySelector("[type=submit]").click();
  };
  form.addEventListener("submit", function () {
    try { window.sessionStorage.setItem(CAMERA, camera.getAttribute("aria-pressed")); } catch (error) { /* it stays off */ }
  });
  /* The camera resumes only after the notice, when the last person has taken her code away. */
  window.setTimeout(function () {
    if (notice) { notice.remove(); }
    dropQuestion();
    try {
      if (window.sessionStorage.getItem(CAMERA) === "true" && camera.getAttribute("aria-pressed") === "false") { camera.click(); }
    } catch (error) { /* it stays off */ }
  }, notice || form.elements.ticket ? seconds * 1000 : 0);
})();
