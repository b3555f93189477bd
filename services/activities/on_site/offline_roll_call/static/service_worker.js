/* Service worker for /onsite/: serves the day's page and its assets without a network.
   Cached pages contain no names; those are in local storage (offline_store.js). */
"use strict";
var CACHE = "onsite-1";
var TIMEOUT_MS = 4000;

self.addEventListener("install", function () { self.skipWaiting(); });
self.addEventListener("activate", function (event) {
  event.waitUntil(caches.keys().then(function (names) {
    return Promise.all(names.filter(function (name) {
      return name.indexOf("onsite-") === 0 && name !== CACHE;
    }).map(function (name) { return caches.delete(name); }));
  }).then(function () { return self.clients.claim(); }));
});

/* {keep: [URLs]} caches the URLs, and replies with whether it succeeded. */
self.addEventListener("message", function (event) {
  var message = event.data || {};
  var work = caches.open(CACHE).then(function (cache) {
    return Promise.all((message.keep || []).map(function (url) {
      return fetch(new Request(url, { credentials: "same-origin" })).then(function (response) {
        if (!response.ok || response.redirected) { throw new Error(url); }
        return cache.put(url, response);
      });
    }));
  }).then(function () { return true; }, function () { return false; });
  event.waitUntil(work.then(function (succeeded) {
    if (event.ports && event.ports[0]) { event.ports[0].postMessage(succeeded); }
  }));
});

function cachedPage(url) {
  var shift = /^\/onsite\/([0-9a-f]{24})(\/|$)/.exec(url.pathname);
  if (!shift) { return Promise.resolve(undefined); }
  return caches.match("/onsite/" + shift[1] + "/offline");
}

function fetchPage(request, url) {
  return cachedPage(url).then(function (cached) {
    if (!cached) { return fetch(request); }
    return new Promise(function (resolve) {
      var timer = setTimeout(function () { resolve(cached.clone()); }, TIMEOUT_MS);
      fetch(request).then(function (response) {
        clearTimeout(timer);
        resolve(response.status >= 502 && response.status <= 504 ? cached : response);
      }, function () {
        clearTimeout(timer);
        resolve(cached);
      });
    });
  });
}

self.addEventListener("fetch", function (event) {
  var request = event.request;
  var url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== self.location.origin) { return; }
  if (request.mode === "navigate") {
    event.respondWith(fetchPage(request, url));
  } else if (url.pathname.indexOf("/assets/") >= 0) {
    event.respondWith(caches.match(request).then(function (cached) { return cached || fetch(request); }));
  }
});
