/* Follow the tour's progress without reloading its screens, whether a step is taken by hand, by
   Next or in another browser. stage.html explains the attributes. */
(function () {
  "use strict";
  var POLL_MS = 1000;
  var stage = document.getElementById("stage");
  var frames = stage.querySelectorAll("iframe");
  var turn = 0;  /* counts the requests, so that a late response cannot replace a newer one */
  var pending = 0;

  /* Outline the control that takes the next step, and tint the volunteer's row once she is here. */
  function highlight(frame) {
    var page = frame.contentDocument;
    if (!page || !page.adoptedStyleSheets) { return; }
    var sheet = new frame.contentWindow.CSSStyleSheet();
    if (frame.dataset.control) { sheet.insertRule(frame.dataset.control + "{ box-shadow: 0 0 0 4px #ffc53d !important }"); }
    if (frame.dataset.row) { sheet.insertRule(frame.dataset.row + "[data-state=here] { background: #e2f4e8 }"); }
    page.adoptedStyleSheets = [sheet];
  }
  /* Replacing the location adds no entry to the history, so Back does not step through the frames. */
  function open(frame) {
    frame.classList.toggle("loading", Boolean(frame.dataset.url));
    frame.contentWindow.location.replace(frame.dataset.url || "about:blank");
  }

  function onLoad(frame) {
    var page = frame.contentDocument;
    /* nginx's error pages refuse to be framed, as during a restart. */
    if (!page) { window.setTimeout(function () { if (!frame.contentDocument) { open(frame); } }, 2 * POLL_MS); return; }
    frame.classList.toggle("loading", Boolean(frame.dataset.url) && page.URL === "about:blank");
    page.querySelectorAll("a[href^=http]").forEach(function (link) {
      if (link.origin !== window.location.origin) { link.target = "_blank"; }
    });
    highlight(frame);
  }

  function updateFrame(frame, latest) {
    var isOtherPage = frame.dataset.url !== latest.dataset.url || frame.dataset.version !== latest.dataset.version;
    ["url", "version", "control", "row"].forEach(function (name) {
      if (name in latest.dataset) { frame.dataset[name] = latest.dataset[name]; } else { delete frame.dataset[name]; }
    });
    frame.hidden = latest.hidden;
    if (isOtherPage) { open(frame); } else { highlight(frame); }
  }

  function updateLive(shown, latest) {
    if (shown.innerHTML === latest.innerHTML) { return; }
    var added = latest.children.length - shown.children.length;
    shown.innerHTML = latest.innerHTML;
    if (shown.localName !== "ol") { return; }
    Array.from(shown.children).slice(0, Math.max(added, 0)).forEach(function (row) {
      row.animate({ backgroundColor: ["#fff3c4", "#fff"] }, 2500);
    });
  }

  function update(page) {
    var latest = page.getElementById("stage");
    if (!latest) { window.location.replace(window.location.pathname); return; }
    var isNewState = latest.dataset.state !== stage.dataset.state;
    var notice = page.querySelector(".notice");
    if (notice || isNewState) { document.querySelectorAll(".notice").forEach(function (old) { old.remove(); }); }
    if (notice) { stage.before(notice); }
    if (isNewState) {
      var hadFocus = Boolean(document.activeElement.closest("#stage-lead"));
      var isNewStage = latest.dataset.state.split(" ")[0] !== stage.dataset.state.split(" ")[0];
      stage.dataset.state = latest.dataset.state;
      document.querySelectorAll("[data-part]").forEach(function (part) { part.innerHTML = page.getElementById(part.id).innerHTML; });
      if (isNewStage) { stage.querySelector("[name=turn][value=" + latest.dataset.shown + "]").checked = true; }
      if (hadFocus) { keepFocus(); }
    }
    document.querySelectorAll("[data-live]").forEach(function (shown) { updateLive(shown, page.getElementById(shown.id) || shown); });
    document.querySelectorAll("[name=csrf]").forEach(function (field) { field.value = page.querySelector("meta[name=csrf]").content; });
    frames.forEach(function (frame) { updateFrame(frame, page.getElementById(frame.id)); });
  }

  function keepFocus() {
    var target = stage.querySelector("#stage-lead .btn") || stage.querySelector("h1");
    if (target.localName === "h1") { target.tabIndex = -1; }
    target.focus({ preventScroll: true });
  }

  function load(url, options) {
    var mine = turn += 1;
    pending += 1;
    return fetch(url, options).then(function (response) {
      if (response.status >= 500) { throw new Error("not answering"); }
      return response.text();
    }).then(function (html) {
      document.getElementById("stage-offline").hidden = true;
      if (mine === turn) { update(new DOMParser().parseFromString(html, "text/html")); }
    }, function () {
      document.getElementById("stage-offline").hidden = false;
    }).finally(function () { pending -= 1; });
  }

  document.addEventListener("submit", function (event) {
    var form = event.target;
    if (event.defaultPrevented) { return; }
    if (form.id !== "stage-next") { turn += 1; pending += 1; return; }  /* the page is about to be left */
    event.preventDefault();
    load(form.action, { method: "POST", body: new URLSearchParams(new FormData(form)) }).finally(function () {
      form.removeAttribute("data-sent");
    });
  });
  window.addEventListener("pageshow", function (event) { if (event.persisted) { window.location.reload(); } });
  frames.forEach(function (frame) {
    frame.addEventListener("load", function () { onLoad(frame); });
    onLoad(frame);
  });
  window.setInterval(function () {
    if (!document.hidden && !pending) { load(window.location.pathname + window.location.search); }
  }, POLL_MS);
})();
