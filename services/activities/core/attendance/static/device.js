/* Send a random, anonymous device ID with each check-in, to detect many people using one phone.
   Check-in also works without it. */
(function () {
  "use strict";
  function generateId() {
    var text = "", i, numbers;
    if (window.crypto && window.crypto.getRandomValues && window.Uint8Array) {
      numbers = window.crypto.getRandomValues(new Uint8Array(16));
      for (i = 0; i < numbers.length; i += 1) { text += (numbers[i] + 256).toString(16).slice(1); }
      return text;
    }
    while (text.length < 32) { text += Math.random().toString(36).slice(2); }
    return text.slice(0, 32);
  }
  var deviceId = "", fields = document.querySelectorAll("input[name=device]"), i;
  try {
    deviceId = window.localStorage.getItem("device") || "";
    if (deviceId.length < 8 || deviceId.length > 64) {
      deviceId = generateId();
      window.localStorage.setItem("device", deviceId);
    }
  } catch (error) { return; }
  for (i = 0; i < fields.length; i += 1) { fields[i].value = deviceId; }
}());
