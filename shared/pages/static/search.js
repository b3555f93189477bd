/* Search while the user types: in the office's search box, and in each person picker. */
(function () {
  "use strict";

  var PAUSE_MS = 300;
  if (!window.fetch) { return; }

  function load(path, word) {
    var query = "?word=" + encodeURIComponent(word) + "&lang=" + document.documentElement.lang.slice(0, 2);
    return fetch(path + query, { credentials: "same-origin" })
      .then(function (response) { return response.ok && !response.redirected ? response.text() : ""; })
      .catch(function () { return ""; });
  }

  /* Fill ``panel`` with the results at ``path`` for the text in ``box``. The arrow keys move through
     the results that match ``selector``. ``onFilled`` is optional. */
  function suggest(box, panel, path, selector, onFilled) {
    var timer, latest = 0, isComposing = false;

    function setOpen(isOpen) {
      panel.hidden = !isOpen;
      if (box.hasAttribute("role")) { box.setAttribute("aria-expanded", isOpen); }
    }
    function cancel() {
      window.clearTimeout(timer);
      latest += 1;
    }
    function close() {
      cancel();
      setOpen(false);
    }
    function open() {
      var request = latest;
      load(path, box.value).then(function (html) {
        if (request !== latest) { return; }
        if (panel.contains(document.activeElement)) { box.focus(); }
        panel.innerHTML = html;
        setOpen(html.trim() !== "");
        if (onFilled) { onFilled(); }
      });
    }

    /* An input method's unfinished pinyin is not searched. */
    function schedule() {
      cancel();
      if (!box.value.trim()) { close(); } else if (!isComposing) { timer = window.setTimeout(open, PAUSE_MS); }
    }
    box.addEventListener("compositionstart", function () { isComposing = true; });
    box.addEventListener("compositionend", function () { isComposing = false; schedule(); });
    box.addEventListener("input", schedule);

    panel.parentNode.addEventListener("keydown", function (event) {
      if (isComposing || event.isComposing || panel.hidden) { return; }
      var step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step) {
        var stops = [box].concat(Array.prototype.slice.call(panel.querySelectorAll(selector)));
        stops[(Math.max(stops.indexOf(event.target), 0) + step + stops.length) % stops.length].focus();
        event.preventDefault();
      } else if (event.key === "Escape") {
        box.focus();
        close();
        event.preventDefault();
      }
    });
    close();
    return { open: open, close: close, cancel: cancel };
  }

  function create(className) {
    var element = document.createElement("div");
    element.className = className;
    return element;
  }

  /* Enter opens the search page. */
  function enhanceSearch(box) {
    var panel = box.parentNode.appendChild(create("search-suggestions"));
    var results = suggest(box, panel, "/office/search/parts/results", "a.item-title");
    function closeFromOutside(event) {
      if (!box.parentNode.contains(event.target)) { results.close(); }
    }
    document.addEventListener("click", closeFromOutside);
    document.addEventListener("focusin", closeFromOutside);
  }

  /* The box shows the chosen person's name, and the form sends her number. Other text is sent as typed.
     The list stays open when the user leaves it, because closing it would move the button she is pressing. */
  function enhancePicker(picker, index) {
    var PEOPLE = "/volunteers/parts/people";
    var box = picker.querySelector(".form-control"), panel = create("person-options"), note = create("person-chosen");
    var number = "";
    panel.id = "person-options-" + index;
    panel.setAttribute("role", "listbox");
    panel.setAttribute("aria-label", box.labels[0].textContent.trim());
    note.setAttribute("aria-live", "polite");
    box.setAttribute("role", "combobox");
    box.setAttribute("aria-autocomplete", "list");
    box.setAttribute("aria-controls", panel.id);
    (box.closest("label") || box).after(panel, note);
    var people = suggest(box, panel, PEOPLE, "[role=option]", function () {
      var message = panel.querySelector(".no-match");
      if (message) { people.close(); }
      /* A refused name already has its error. */
      if (message && box.value !== initial) { note.innerHTML = message.outerHTML; }
      /* The page's scroll padding keeps the answer clear of a phone's button bar. */
      if (document.activeElement === box) { picker.scrollIntoView({ block: "nearest", behavior: "instant" }); }
    });

    function choose(option) {
      var name = option.querySelector(".item-title").textContent, detail = option.querySelector(".item-detail").textContent;
      number = option.value;
      /* Older browsers cannot replace what a form sends, so there the number stays in the box. */
      box.value = window.FormDataEvent ? name : number;
      note.textContent = window.FormDataEvent ? detail : name + " · " + detail;
      people.close();
    }
    panel.addEventListener("click", function (event) {
      var option = event.target.closest("[role=option]");
      if (!option) { return; }
      box.focus();
      choose(option);
      box.dispatchEvent(new Event("change", { bubbles: true }));
    });
    box.addEventListener("input", function () { number = note.textContent = ""; });
    box.addEventListener("blur", people.cancel);
    if (box.form) {
      box.form.addEventListener("formdata", function (event) {
        if (number && box.isConnected) { event.formData.set(box.name, number); }
      });
    }

    /* A number that the page filled in becomes her name. A refused name lists those it may mean. */
    var initial = box.value;
    if (/^\d{12}$/.test(initial)) {
      load(PEOPLE, initial).then(function (html) {
        var option = new DOMParser().parseFromString(html, "text/html").querySelector("[role=option]");
        if (option && option.value === initial && box.value === initial) { choose(option); }
      });
    } else if (initial && box.hasAttribute("aria-invalid")) {
      people.open();
    }
  }

  document.querySelectorAll("#everything").forEach(enhanceSearch);
  /* A script that replaces a form's content sends the event "replaced". */
  function enhancePickers() {
    document.querySelectorAll(".person-picker").forEach(function (picker, index) {
      if (!picker.querySelector(".person-options")) { enhancePicker(picker, index); }
    });
  }
  enhancePickers();
  document.addEventListener("replaced", enhancePickers);
})();
