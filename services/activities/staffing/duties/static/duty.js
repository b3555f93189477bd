/* Open a cell's editor in place, and search while typing. Without this, links do the same. */
(function () {
  "use strict";

  var SEARCH_DELAY_MS = 200;
  var opener = null, latest = 0, timer = null;

  /* Pass the editor at this address to ``show``, unless a newer one was requested meanwhile. */
  function load(href, show) {
    var turn = ++latest, url = new URL(href, window.location.href);
    url.searchParams.set("part", "editor");
    fetch(url).then(function (response) { return response.text(); }).then(function (html) {
      var editor = new DOMParser().parseFromString(html, "text/html").getElementById("editor");
      if (!editor) { throw new Error("the response has no editor"); }
      if (turn === latest) { show(editor); }
    }).catch(function () { if (turn === latest) { window.location.assign(href); } });
  }

  function close() {
    var editor = document.getElementById("editor");
    latest += 1;
    window.clearTimeout(timer);
    if (editor) { editor.remove(); }
  }

  function options(editor) {
    return Array.prototype.slice.call(editor.querySelectorAll(".duty-option:not(:disabled)"));
  }

  /* Enter takes the highlighted person, who is there only once the search has caught up. */
  function search(form) {
    var list = form.parentNode.querySelector(".duty-options");
    var query = new URLSearchParams(new FormData(form));
    load("?" + query + "#editor", function (fresh) {
      list.innerHTML = fresh.querySelector(".duty-options").innerHTML;
      var first = form.q.value.trim() && options(list)[0];
      if (first) { first.classList.add("is-first"); }
    });
  }

  function enhance(editor) {
    var form = editor.querySelector(".duty-search");
    if (!form) { return; }
    form.querySelector("button").hidden = true;
    form.addEventListener("input", function () {
      var first = editor.querySelector(".is-first");
      if (first) { first.classList.remove("is-first"); }
      latest += 1;
      window.clearTimeout(timer);
      timer = window.setTimeout(search, SEARCH_DELAY_MS, form);
    });
    form.addEventListener("submit", function (event) {
      var first = editor.querySelector(".is-first");
      event.preventDefault();
      event.stopPropagation();
      if (first) { first.click(); }
    });
  }

  function dismiss(event) {
    event.preventDefault();
    close();
    if (opener) { opener.focus(); }
  }

  function open(href, cell) {
    load(href, function (editor) {
      close();
      cell.appendChild(editor);
      enhance(editor);
      editor.querySelector("[name=q], .duty-option").focus({preventScroll: true});
      editor.scrollIntoView({block: "nearest"});
    });
  }

  document.addEventListener("click", function (event) {
    var seat = event.target.closest("a.seat");
    var step = event.target.closest("#editor [data-step]");
    if (event.target.closest("#editor [data-close]")) { dismiss(event); return; }
    if (event.ctrlKey || event.metaKey) { return; }
    if (step) {
      event.preventDefault();
      open(step.href, step.closest(".duty-cell"));
    }
    if (event.target.closest("#editor")) { return; }
    close();
    if (!seat) { return; }
    event.preventDefault();
    opener = seat;
    open(seat.href, seat.parentNode);
  });

  document.addEventListener("keydown", function (event) {
    var editor = event.target.closest && event.target.closest("#editor");
    var step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (!editor || event.isComposing) { return; }
    if (event.key === "Escape") { dismiss(event); }
    if (step && event.target.type !== "radio") {
      var all = options(editor), next = all[all.indexOf(event.target) + step];
      event.preventDefault();
      (next || editor.querySelector("[name=q]") || event.target).focus();
    }
  });

  if (document.getElementById("editor")) { enhance(document.getElementById("editor")); }
})();
