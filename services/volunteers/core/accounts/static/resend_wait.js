/* Count down to the next code. It reads the clock, because timers pause while she reads her SMS. */
(function () {
  "use strict";
  var button = document.querySelector("[data-wait]");
  var until = Date.now() + 1000 * button.getAttribute("data-wait");
  (function tick() {
    var seconds = Math.ceil((until - Date.now()) / 1000);
    button.disabled = seconds > 0;
    button.querySelector("span").textContent = seconds > 0 ? "(" + seconds + ")" : "";
    if (seconds > 0) { setTimeout(tick, 500); }
  })();
})();
