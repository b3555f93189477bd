/* Poll and display the row count of a running export. The file arrives as the form's response. */
(function () {
  "use strict";
  var progress = document.getElementById("export-progress");
  var form = document.getElementById("export-form");
  if (!progress || !form) { return; }
  var timer = null;
  function showStatus(text) { progress.hidden = false; progress.textContent = text; }
  function poll() {
    var xhr = new XMLHttpRequest();
    xhr.open("GET", "/office/reports/export/now");
    xhr.setRequestHeader("Accept", "application/json");
    xhr.onload = function () {
      var state;
      try { state = JSON.parse(xhr.responseText); } catch (error) { return; }
      if (!state.made) {
        showStatus(progress.getAttribute("data-rows").replace("{rows}", state.rows));
      } else if (progress.getAttribute("data-begun")) {
        window.clearInterval(timer);
        showStatus(progress.getAttribute("data-made"));
      }
      if (!state.made) { progress.setAttribute("data-begun", "1"); }
    };
    xhr.send();
  }
  form.addEventListener("submit", function () {
    window.clearInterval(timer);
    progress.removeAttribute("data-begun");
    showStatus(progress.getAttribute("data-wait"));
    timer = window.setInterval(poll, 1000);
  });
})();
