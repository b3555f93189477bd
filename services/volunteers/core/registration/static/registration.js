/* Make the phone's Back gesture return to the previous step with her input, instead of to an expired POST.
   The history holds no input. Without this script, the form's Back button does the same. */
(function () {
  "use strict";
  var back = document.querySelector("#registration button[name=back]");
  if (!back) { return; }
  window.history.replaceState("before-step", "");
  window.history.pushState("step", "");
  window.addEventListener("popstate", function (event) {
    if (event.state === "before-step") { back.click(); }
  });
})();
