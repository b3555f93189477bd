/* Search a long list of choices, by name or pinyin. Each such list holds a tag that loads this script,
   with the texts and readings for it (components/forms.html). The list itself is complete. */
(function () {
  "use strict";
  var TAG = "script[data-readings]", ROWS_AT_ONCE = 100, INDENT = /^\u3000*/;
  if (window.searchesChoices) { return; }
  window.searchesChoices = true;

  function create(tag, className, text) {
    var element = document.createElement(tag);
    element.className = className;
    element.textContent = text || "";
    return element;
  }
  function normalise(text) { return text.normalize("NFKC").toLowerCase(); }

  /* Return a function that tests whether a text has every word of a query. */
  function createMatcher(tag) {
    var readings = {};
    tag.dataset.readings.replace(/([a-z]+)([^a-z ]+)/g, function (_, syllable, characters) {
      characters.split("").forEach(function (character) { readings[character] = (readings[character] || []).concat(syllable); });
    });
    /* A character stands for itself, its syllable or its initial: hongxing and hxc find 红星村. */
    function startsAt(text, position, word) {
      if (!word) { return true; }
      var character = text.charAt(position);
      if (character === word[0]) { return startsAt(text, position + 1, word.slice(1)); }
      return (readings[character] || []).some(function (syllable) {
        if (syllable[0] !== word[0]) { return false; }
        if (syllable.indexOf(word) === 0) { return true; }
        if (word.indexOf(syllable) === 0 && startsAt(text, position + 1, word.slice(syllable.length))) { return true; }
        return startsAt(text, position + 1, word.slice(1));
      });
    }
    return function (text, query) {
      return normalise(query).split(/[\s']+/).every(function (word) {
        for (var position = 0; position < text.length; position += 1) {
          if (startsAt(text, position, word)) { return true; }
        }
        return !word;
      });
    };
  }

  /* Return a search box. An input method's unfinished pinyin is searched too, as it is typed. */
  function createBox(tag, label, onInput) {
    var box = create("input", "form-control");
    box.type = "search";
    box.autocomplete = "off";
    box.placeholder = tag.dataset.prompt;
    box.setAttribute("aria-label", label + " · " + tag.dataset.prompt);
    box.addEventListener("input", function (event) {
      event.stopPropagation();  // it is no change of the form
      onInput();
    });
    return box;
  }
  function createStatus() {
    var status = create("p", "choice-status");
    status.setAttribute("role", "status");
    return status;
  }
  function describeCount(tag, count) { return count ? tag.dataset.count.replace("{}", count) : tag.dataset.none; }

  /* A tree's options are indented. Each row names its parent, which tells namesakes apart. */
  function readRows(select) {
    var ancestors = [];
    return Array.from(select.options).map(function (option) {
      var depth = INDENT.exec(option.text)[0].length, name = option.text.trim();
      var parent = ancestors[depth - 1] || "";
      ancestors[depth] = name;
      return { option: option, name: name, parent: parent, ownText: normalise(name), text: normalise(parent + name) };
    });
  }

  /* A long drop-down opens this dialog instead of the browser's list. */
  function openDialog(select, tag, typed) {
    var label = select.getAttribute("aria-label") || select.labels[0].firstChild.textContent.trim();
    var rows = readRows(select), matches = createMatcher(tag), waiting = [];
    var dialog = create("dialog", "choice-dialog"), header = create("div", "choice-header");
    var list = create("div", "choice-rows"), status = createStatus(), box = createBox(tag, label, search);
    var cancel = create("button", "btn btn-outline-secondary btn-sm", tag.dataset.cancel);

    function choose(option) {
      dialog.close();
      if (option.selected) { return; }
      option.selected = true;
      ["input", "change"].forEach(function (type) { select.dispatchEvent(new Event(type, { bubbles: true })); });
    }
    function showMore() {
      waiting.splice(0, ROWS_AT_ONCE).forEach(function (row) {
        var button = list.appendChild(create("button", "", row.name));
        button.setAttribute("role", "option");
        button.setAttribute("aria-selected", row.option.selected);
        button.tabIndex = list.children.length === 1 ? 0 : -1;
        if (row.parent) { button.appendChild(create("span", "choice-parent", row.parent)); }
        button.addEventListener("click", function () { choose(row.option); });
      });
    }
    /* Without a query, the present choice comes first. With one, the rows that match by their own name. */
    function search() {
      var query = box.value.trim();
      function isFirst(row) { return query ? matches(row.ownText, query) : row.option.selected; }
      var found = rows.filter(function (row) { return !query || row.option.value && matches(row.text, query); });
      waiting = found.filter(isFirst).concat(found.filter(function (row) { return !isFirst(row); }));
      status.textContent = describeCount(tag, found.filter(function (row) { return row.option.value; }).length);
      list.textContent = "";
      list.hidden = !found.length;
      list.scrollTop = 0;
      showMore();
    }

    dialog.setAttribute("aria-label", label);
    list.setAttribute("role", "listbox");
    list.setAttribute("aria-label", label);
    header.append(create("strong", "", label), cancel);
    dialog.append(header, box, status, list);
    list.addEventListener("scroll", function () {
      if (list.scrollTop + 2 * list.clientHeight > list.scrollHeight) { showMore(); }
    });
    dialog.addEventListener("keydown", function (event) {
      if (event.isComposing) { return; }
      var stops = [box].concat(Array.from(list.children)), step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step) {
        (stops[stops.indexOf(event.target) + step] || event.target).focus();
      } else if (event.key === "Enter" && event.target === box && stops[1]) {
        /* Of several rows, Enter only leads to the first. */
        if (stops[2]) { stops[1].focus(); } else { stops[1].click(); }
      } else if (event.key === "Escape") {
        dialog.close();
      } else {
        return;
      }
      event.preventDefault();
    });
    cancel.addEventListener("click", function () { dialog.close(); });
    dialog.addEventListener("mousedown", function (event) {
      var frame = dialog.getBoundingClientRect();
      var isInside = event.clientX >= frame.left && event.clientX <= frame.right && event.clientY >= frame.top && event.clientY <= frame.bottom;
      if (event.target === dialog && !isInside) {
        event.preventDefault();
        dialog.close();
      }
    });
    dialog.addEventListener("close", function () { dialog.remove(); });

    box.value = typed;
    search();
    select.focus();  // the dialog returns the focus there
    document.body.appendChild(dialog).showModal();
    box.focus();
  }

  /* A browser without dialogs keeps its own list. */
  function intercept(event, typed) {
    var select = event.target, tag = select.tagName === "SELECT" && !select.disabled && select.querySelector(TAG);
    if (!tag || !window.HTMLDialogElement) { return; }
    event.preventDefault();
    if (typed) { event.stopPropagation(); }
    openDialog(select, tag, typed);
  }
  document.addEventListener("mousedown", function (event) { if (event.button === 0) { intercept(event, ""); } });
  document.addEventListener("keydown", function (event) {
    if (event.ctrlKey || event.metaKey) { return; }
    if (/^(Enter| |F4)$/.test(event.key) || event.altKey && event.key === "ArrowDown") {
      intercept(event, "");
    } else if (!event.altKey && /^\w$/.test(event.key)) {
      intercept(event, event.key);
    }
  }, true);

  /* A long group of boxes gets a search box above it. Ticked boxes stay in view. */
  function enhanceGroup(group) {
    var tag = group.querySelector(TAG), matches = createMatcher(tag), status = createStatus();
    var label = group.parentNode.querySelector("legend").firstChild.textContent.trim();
    var box = createBox(tag, label, function () {
      var count = 0;
      group.querySelectorAll(".form-check").forEach(function (row) {
        var isMatch = matches(normalise(row.textContent.trim()), box.value);
        row.hidden = !isMatch && !row.querySelector(":checked");
        count += isMatch ? 1 : 0;
      });
      status.textContent = box.value.trim() ? describeCount(tag, count) : "";
    });
    box.addEventListener("keydown", function (event) {
      if (event.key === "Enter" && !event.isComposing) { event.preventDefault(); }  // it would send the form
    });
    group.before(box, status);
    group.classList.add("is-searched");
  }
  /* A script that replaces a form's content sends the event "replaced". */
  function enhanceGroups() { document.querySelectorAll(".long-options:not(.is-searched)").forEach(enhanceGroup); }
  enhanceGroups();
  document.addEventListener("replaced", enhanceGroups);
})();
