/* Resend a sign-up, check-in or check-out that got a 429 or 503. kindhours.js stored its fields,
   including the command token that makes a second copy harmless. */
(function () {
  "use strict";
  var GIVE_UP_MS = 120000, MAX_PAUSE_SECONDS = 5, JITTER_SECONDS = 3;
  var box = document.getElementById("resend"), seconds = Number(box.getAttribute("data-after"));
  var pending, timer;
  try { pending = JSON.parse(window.sessionStorage.getItem("pending-form")); } catch (error) { return; }
  if (!pending || seconds > MAX_PAUSE_SECONDS) { return; }
  if ([pending.path, "/session/renew"].indexOf(window.location.pathname) < 0) { return; }

  function add(parent, tag, properties) {
    var element = parent.appendChild(document.createElement(tag));
    Object.keys(properties).forEach(function (name) { element[name] = properties[name]; });
    return element;
  }
  /* nginx's page does not know the reader's language, and shows both. */
  function write(element, zh, en) {
    element.textContent = document.documentElement.lang === "en" ? en : zh;
    if (box.hasAttribute("data-bilingual")) { add(element, "span", { lang: "en", textContent: " · " + en }); }
  }
  box.textContent = "";
  var form = add(box, "form", { method: "post", action: pending.action, className: "mb-3" });
  pending.fields.forEach(function (field) { add(form, "input", { type: "hidden", name: field[0], value: field[1] }); });
  var status = add(form, "p", {});
  status.setAttribute("role", "status");
  write(status, "您填写的内容已保留，正在自动重试，请不要关闭本页。", "Your entries are kept and will be sent again automatically. Keep this page open.");
  if (pending.path.indexOf("/c/") === 0) {
    write(add(form, "p", {}), "看到成功提示前请留在现场：签到码过期后需重新扫码或输入。", "Stay on site until you see a confirmation: if the code expires, you will need the new one.");
  }
  var button = add(form, "button", { type: "submit", className: "btn btn-primary" });
  write(add(button, "span", {}), "立即重试", "Try again now");

  function stop() {
    window.clearTimeout(timer);
    write(status, "自动重试已停止。", "Automatic retries have stopped.");
  }
  /* The jitter spreads out a crowd that was refused at the same moment. */
  timer = window.setTimeout(function () {
    if (Date.now() - pending.at > GIVE_UP_MS) { stop(); } else { form.submit(); }
  }, (seconds + Math.random() * JITTER_SECONDS) * 1000);
  document.addEventListener("submit", function () { window.clearTimeout(timer); });
  window.addEventListener("beforeunload", function () { window.clearTimeout(timer); });
  window.addEventListener("pagehide", stop);
  /* If the page shows the original form and the reader edits it, the stored copy is out of date. */
  document.addEventListener("input", function () { stop(); box.hidden = true; });
})();
