/* Scan volunteers' QR codes with the camera, or from a photo if it is unavailable (old WebViews,
   permission denied). Decoding happens on the device (qr_locator.js). */
(function () {
  "use strict";
  var box = document.querySelector("[data-scan-box]");
  if (!box || !window.readQrImage) { return; }
  var MAX_SIZE = 800;  /* pixels: larger images are no clearer and are slow on old phones */
  var button = box.querySelector("button");
  var video = box.querySelector("video");
  var photo = box.querySelector("[data-photo]");  /* absent on a kiosk */
  var statusLine = document.querySelector("[data-scanned]");
  var canvas = document.createElement("canvas");
  var stream = null;
  var last = "";
  window.QrScanner = { onScan: function () { /* replaced by day_offline.js */ } };

  function read(source, width, height, maxSize) {
    var scale = Math.min(1, maxSize / Math.max(width, height));
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    var context = canvas.getContext("2d");
    context.drawImage(source, 0, 0, canvas.width, canvas.height);
    return window.readQrImage(context.getImageData(0, 0, canvas.width, canvas.height));
  }
  function stop() {
    if (stream) { stream.getTracks().forEach(function (track) { track.stop(); }); }
    stream = null;
    video.hidden = true;
    button.setAttribute("aria-pressed", "false");
  }
  function scanFrame() {
    if (!stream) { return; }
    var text = video.videoWidth ? read(video, video.videoWidth, video.videoHeight, MAX_SIZE) : null;
    if (text && text !== last) {
      last = text;
      window.QrScanner.onScan(text);
    }
    window.setTimeout(scanFrame, 200);
  }
  function withoutCamera() {
    stop();
    if (photo) { photo.hidden = false; }
    statusLine.textContent = box.getAttribute("data-no-camera");
  }
  function start() {
    var constraints = { facingMode: box.getAttribute("data-facing") || "environment", width: { ideal: 1280 } };
    navigator.mediaDevices.getUserMedia({ video: constraints }).then(function (cameraStream) {
      stream = cameraStream;
      last = "";
      video.srcObject = cameraStream;
      video.hidden = false;
      button.setAttribute("aria-pressed", "true");
      return video.play();
    }).then(scanFrame).catch(withoutCamera);
  }
  button.addEventListener("click", function () { if (stream) { stop(); } else { start(); } });
  box.hidden = false;
  button.hidden = !(navigator.mediaDevices && navigator.mediaDevices.getUserMedia);
  if (!photo) { return; }
  photo.querySelector("input").addEventListener("change", function (event) {
    var field = event.target;
    if (!field.files.length) { return; }
    var picture = new Image();
    var url = URL.createObjectURL(field.files[0]);
    function done(text) {
      URL.revokeObjectURL(url);
      field.value = "";
      if (text) { window.QrScanner.onScan(text); } else { statusLine.textContent = box.getAttribute("data-no-code"); }
    }
    picture.onload = function () {
      var width = picture.naturalWidth, height = picture.naturalHeight;
      done(read(picture, width, height, MAX_SIZE) || read(picture, width, height, 2 * MAX_SIZE));
    };
    picture.onerror = function () { done(null); };
    picture.src = url;
  });
  photo.hidden = !button.hidden;
})();
