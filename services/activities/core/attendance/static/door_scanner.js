/* Scan a shift's code from the check-in page. The reader is loaded on the first tap, because most
   volunteers scan with WeChat and never need it. */
(function () {
  "use strict";
  var panel = document.querySelector(".door-scanner");
  if (!panel) { return; }
  var CODE_PATH = /\/c\/[A-Za-z0-9_-]{39}$/;
  var box = panel.querySelector("[data-scan-box]");
  var cameraButton = box.querySelector("button");
  var unloaded = panel.getAttribute("data-scripts").split(" ");
  var hasStartedLoading = false;

  /* Only the path is followed, so that a foreign code cannot lead to another site. */
  function openCode(text) {
    var match = CODE_PATH.exec(text);
    if (match) {
      window.location.assign(match[0]);
    } else {
      panel.querySelector("[data-scanned]").textContent = box.getAttribute("data-foreign");
    }
  }
  /* Run the camera exactly while the panel is open. */
  function followPanel() {
    var isRunning = cameraButton.getAttribute("aria-pressed") === "true";
    if (window.QrScanner && !cameraButton.hidden && isRunning !== panel.open) { cameraButton.click(); }
  }
  function loadNext() {
    if (!unloaded.length) {
      window.QrScanner.onScan = openCode;
      followPanel();
      return;
    }
    var script = document.createElement("script");
    script.src = unloaded.shift();
    script.onload = loadNext;
    document.head.appendChild(script);
  }
  panel.addEventListener("toggle", function () {
    if (hasStartedLoading) {
      followPanel();
      return;
    }
    hasStartedLoading = true;
    loadNext();
  });
})();
