/* Upload photos one at a time with a progress bar. Without JavaScript they are sent together. */
(function () {
  "use strict";
  var form = document.getElementById("photo-form");
  var field = document.getElementById("f-photo");
  var progress = document.getElementById("photo-progress");
  if (!form || !field || !progress || !window.FormData || !window.DOMParser) { return; }
  var text = progress.querySelector("p");
  var bar = progress.querySelector("progress");
  function message(key, params) {
    var template = progress.getAttribute("data-" + key);
    Object.keys(params || {}).forEach(function (name) { template = template.replace("{" + name + "}", params[name]); });
    return template;
  }
  /* Extract the error message from the server's HTML response. */
  function reason(request) {
    var page = new DOMParser().parseFromString(request.responseText || "", "text/html");
    var errorNode = page.getElementById("e-photo") || page.getElementById("trouble") || (request.status === 413 && page.querySelector("h1"));
    return errorNode ? errorNode.textContent.trim() : message("lost");
  }
  function send(file, callback) {
    var body = new FormData();
    var request = new XMLHttpRequest();
    body.append("csrf", form.elements.csrf.value);
    body.append("about", form.elements.about.value);
    body.append("photo", file, file.name);
    request.open("POST", form.getAttribute("action"));
    request.setRequestHeader("Accept", "text/html");
    request.onload = function () {
      var signedOut = String(request.responseURL || "").indexOf("/sign-in") >= 0;
      callback(request.status === 200 && !signedOut ? "" : reason(request));
    };
    request.onerror = function () { callback(message("lost")); };
    request.send(body);
  }
  function finish(errors, all) {
    if (!errors.length) { window.location.reload(); return; }
    if (errors.length < all) { errors.push(message("others", { all: all - errors.length })); }
    text.textContent = errors.join(" ");
    text.className = "wrong";
    bar.hidden = true;
    form.querySelector("button").disabled = false;
    form.querySelector("button").focus();  /* disabling the button removed its focus */
  }
  form.addEventListener("submit", function (event) {
    var files = Array.prototype.slice.call(field.files || []);
    var errors = [];
    if (files.length < 2) { return; }
    event.preventDefault();
    form.querySelector("button").disabled = true;
    progress.hidden = bar.hidden = false;
    text.className = "mb-0";
    bar.max = files.length;
    (function next(index) {
      if (index === files.length) { finish(errors, files.length); return; }
      text.textContent = message("sending", { at: index + 1, all: files.length });
      bar.value = index;
      send(files[index], function (error) {
        if (error) { errors.push(files[index].name + ": " + error); }
        next(index + 1);
      });
    })(0);
  });
})();
