/* Show that a slow form, page or download is still at work, and keep it from starting twice.

   A page's response replaces this page. A file's does not, so each request sets a cookie, which the
   response with the file deletes (shared/pages/downloads.py). */
(function () {
  "use strict";
  var AFTER_MS = 2000, DOUBLE_CLICK_MS = 500;
  var LONGEST_SECONDS = 1800; /* as long as nginx waits for any response */
  var FILE_URL = /\.(csv|docx|json|pdf|xlsx|zip)($|\?)|[?&]format=/;
  var texts = document.currentScript.dataset;
  var pending = null;

  function setCookie(name, seconds) {
    document.cookie = name + "=1; path=/; samesite=lax; max-age=" + seconds;
  }
  /* Let a form be sent again, which kindhours.js otherwise prevents for some seconds. */
  function release(source) {
    if (source.elements) { source.removeAttribute("data-sent"); }
  }
  function stop() {
    if (!pending) { return; }
    release(pending.source);
    window.clearInterval(pending.timer);
    setCookie(pending.cookie, 0);
    if (pending.notice.contains(document.activeElement)) { pending.opener.focus(); }
    pending.notice.remove();
    pending = null;
  }
  function isWaiting() {
    if (pending && document.cookie.indexOf(pending.cookie + "=") < 0) { stop(); }
    return pending !== null;
  }

  /* Screen readers announce the text once, and not the running time. */
  function show(text) {
    var notice = pending.notice, seconds = Math.floor((Date.now() - pending.since) / 1000);
    if (!notice.firstChild) {
      notice.innerHTML = '<span></span><progress aria-hidden="true"></progress><span aria-hidden="true"></span>' +
        '<button type="button">×</button>';
      notice.firstChild.textContent = texts.working;
      notice.lastChild.setAttribute("aria-label", texts.close);
      notice.lastChild.addEventListener("click", stop); /* not every browser reports its Stop */
    }
    if (text) { notice.firstChild.textContent = text; }
    notice.children[2].textContent = Math.floor(seconds / 60) + ":" + ("0" + seconds % 60).slice(-2);
  }
  function check() {
    if (isWaiting() && Date.now() - pending.since >= AFTER_MS) { show(); }
  }

  /* ``source`` is the form or the link's URL. ``isWork`` is false for a mere page. */
  function start(source, isWork) {
    stop();
    var notice = document.body.appendChild(document.createElement("p")), now = Date.now();
    notice.className = "working";
    notice.setAttribute("aria-live", "polite");
    pending = {
      source: source, isWork: isWork, since: now, cookie: "waiting-" + now, notice: notice,
      opener: document.activeElement, timer: window.setInterval(check, DOUBLE_CLICK_MS)
    };
    setCookie(pending.cookie, LONGEST_SECONDS);
  }
  /* Other work must wait too, because the browser would drop the first response for it. */
  function startOrHold(event, source, isWork) {
    var mustWait = isWork && isWaiting() && pending.isWork;
    if (!mustWait) { start(source, isWork); return; }
    event.preventDefault();
    if (source !== pending.source) {
      release(source);
      show(texts.busy);
    } else if (Date.now() - pending.since >= DOUBLE_CLICK_MS) {
      show();
    }
  }

  function isWorkForm(form, button) {
    var url = (button && button.getAttribute("formaction")) || form.getAttribute("action") || "";
    return form.getAttribute("method") === "post" || FILE_URL.test(url);
  }
  function onSubmit(event) {
    var form = event.target, button = event.submitter;
    var opensTab = form.hasAttribute("target") || (button && button.hasAttribute("formtarget"));
    if (!event.defaultPrevented && !opensTab) { startOrHold(event, form, isWorkForm(form, button)); }
  }
  function replacesPage(link) {
    var isAnchor = link.href.indexOf("#") >= 0 && link.href.split("#")[0] === location.href.split("#")[0];
    return link.origin === location.origin && !isAnchor && !link.target && !link.hasAttribute("download");
  }
  function onClick(event) {
    var link = event.target.closest("a[href]");
    var hasModifier = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (!link || event.defaultPrevented || hasModifier || !replacesPage(link)) { return; }
    var isFile = FILE_URL.test(link.href);
    /* A small file arrives between the two clicks of a double click. */
    if (isFile && event.detail > 1) { event.preventDefault(); return; }
    startOrHold(event, link.href, isFile);
  }

  /* Listen last, after every script that may handle the event itself. One that sends a form without
     "submit" reports "sent". */
  document.addEventListener("DOMContentLoaded", function () {
    window.addEventListener("submit", onSubmit);
    window.addEventListener("click", onClick);
  });
  window.addEventListener("sent", function (event) { start(event.target, isWorkForm(event.target)); });
  /* The browser's Stop. A new request aborts the one before it too, and must keep its own notice. */
  if (window.navigation) {
    window.navigation.addEventListener("navigate", function (event) {
      var own = pending;
      event.signal.addEventListener("abort", function () { if (pending === own) { stop(); } });
    });
  }
  window.addEventListener("pagehide", stop);
  window.addEventListener("keydown", function (event) {
    if (event.key === "Escape" && !event.isComposing) { stop(); }
  });
})();
