/* The work report's editor: insert and preview live figures, and choose archive photos. */
(function () {
  "use strict";
  var list = document.getElementById("live-figures"), values = {};
  if (!list) { return; }
  function create(tag, className, text) {
    var element = document.createElement(tag);
    element.className = className;
    element.textContent = text || "";
    if (tag === "button") { element.type = "button"; }
    return element;
  }
  [].forEach.call(list.children, function (item) {
    values[item.firstChild.textContent] = item.lastChild.textContent.trim();
  });

  function enhance(area) {
    var preview = create("p", "preview typed"), choice = create("select", "form-select mb-2");
    var insert = create("button", "btn btn-outline-secondary", list.dataset.insert);
    function update() {
      preview.textContent = "";
      area.value.split(/(\{\{[^{}\n]+\}\})/).forEach(function (part, index) {
        var value = index % 2 && values[part.replace("{{~", "{{")];
        preview.append(value ? create("span", "live", (part[2] === "~" ? "≈" : "") + value) : part);
      });
    }
    choice.setAttribute("aria-label", list.dataset.label);
    choice.add(new Option(list.dataset.label, ""));
    Object.keys(values).forEach(function (placeholder) {
      choice.add(new Option(placeholder.slice(2, -2) + " = " + values[placeholder], placeholder));
    });
    insert.addEventListener("click", function () {
      if (!choice.value) { choice.focus(); return; }
      area.setRangeText(choice.value, area.selectionStart, area.selectionEnd, "end");
      area.focus();
      update();
    });
    area.addEventListener("input", update);
    area.selectionStart = area.value.length;
    area.after(preview, choice, insert);
    update();
  }
  function enhanceOpenEditors() {
    document.querySelectorAll("details[open] textarea[name=text]").forEach(function (area) {
      if (!area.form.querySelector(".preview")) { enhance(area); }
    });
  }
  document.addEventListener("toggle", enhanceOpenEditors, true);
  document.addEventListener("focusin", enhanceOpenEditors);
  enhanceOpenEditors();

  /* Archives belong to another service, so the browser copies the chosen photo into the upload. */
  var archives = document.getElementById("archives"), archive = document.getElementById("archive");
  var gallery = archives.lastElementChild, fields = archive.form.elements;
  function load(url) {
    return fetch(url).then(function (response) { return response.ok ? response : Promise.reject(); });
  }
  function fail() { gallery.textContent = gallery.dataset.failed; }
  function offer(image) {
    var button = create("button", "btn");
    button.append(image);
    button.addEventListener("click", function () {
      load(image.src).then(function (response) { return response.blob(); }).then(function (blob) {
        var transfer = new DataTransfer(), title = archive.selectedOptions[0].text;
        transfer.items.add(new File([blob], title + ".jpg", { type: blob.type }));
        fields.photo.files = transfer.files;
        fields.caption.value = fields.caption.value || title;
        [].forEach.call(gallery.children, function (other) { other.setAttribute("aria-pressed", other === button); });
      }).catch(fail);
    });
    gallery.append(button);
  }
  archives.hidden = !window.DataTransfer || archive.length < 2;
  archive.addEventListener("change", function () {
    var chosen = archive.value;
    gallery.textContent = "";
    if (!chosen) { return; }
    load("/organise/" + chosen + "/archive").then(function (response) { return response.text(); }).then(function (html) {
      if (chosen !== archive.value) { return; }
      var images = new DOMParser().parseFromString(html, "text/html").querySelectorAll("main img[src*='/photos/']");
      gallery.textContent = images.length ? "" : gallery.dataset.empty;
      images.forEach(offer);
    }).catch(fail);
  });
}());
