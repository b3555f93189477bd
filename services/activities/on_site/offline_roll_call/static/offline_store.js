/* Local storage and sync for offline roll call. Each check-in or check-out (tap) is stored under
   its own key before the page confirms it. Only the organiser can discard unsynced taps. */
(function () {
  "use strict";
  var store;
  try { store = window.localStorage; if (!store) { return; } } catch (blocked) { return; }
  function key(shift, rest) { return "onsite:" + shift + ":" + rest; }
  function read(name) {
    try { return JSON.parse(store.getItem(name)); } catch (broken) { return null; }
  }
  function id() {
    var raw = new Uint8Array(12);
    window.crypto.getRandomValues(raw);
    return Array.prototype.map.call(raw, function (byte) { return ("0" + byte.toString(16)).slice(-2); }).join("");
  }
  function tapKeys(shift) {
    var keys = [];
    var start = key(shift, "tap:");
    for (var i = 0; i < store.length; i += 1) {
      var name = store.key(i);
      if (name.indexOf(start) === 0) { keys.push(name); }
    }
    return keys;
  }
  function taps(shift) {
    return tapKeys(shift).map(read).filter(Boolean).sort(function (entry, other) {
      return entry.at < other.at ? -1 : entry.at > other.at ? 1 : entry.turn - other.turn;
    });
  }
  function put(shift, tap) { store.setItem(key(shift, "tap:" + tap.id), JSON.stringify(tap)); }
  function headers(more) {
    more.Accept = "application/json";
    return more;
  }
  function parseResponse(response) {
    if (response.redirected && String(response.url).indexOf("/sign-in") >= 0) { throw new Error("sign-in"); }
    if (response.status === 401) { throw new Error("sign-in"); }
    return response.json().then(function (body) {
      if (!response.ok) { var error = new Error("refused"); error.detail = body.detail; throw error; }
      return body;
    }, function () { throw new Error(response.ok ? "sign-in" : "server"); });
  }
  /* Fetch a new CSRF token before posting, as the cached page's token may be stale. */
  function post(shift, path, body) {
    var base = "/onsite/" + shift + "/";
    return fetch(base + "fresh", { credentials: "same-origin", cache: "no-store", headers: headers({}) })
      .then(parseResponse)
      .then(function (fresh) {
        return fetch(base + path, {
          method: "POST",
          credentials: "same-origin",
          headers: headers({ "Content-Type": "application/json", "X-CSRF": fresh.csrf }),
          body: JSON.stringify(typeof body === "function" ? body() : body || {})
        });
      })
      .then(parseResponse);
  }
  function prepare(shift) {
    return post(shift, "prepare").then(function (roster) {
      roster.phone_prepared_at = new Date().toISOString();
      roster.phone_expires_at = Date.now() + (new Date(roster.closes_at) - new Date(roster.at));  /* the device's clock may be wrong */
      store.setItem(key(shift, "roster"), JSON.stringify(roster));
      store.removeItem(key(shift, "declined"));
      taps(shift).forEach(function (entry) {  /* the new roster includes these */
        if (entry.state === "done" || entry.state === "seen") { store.removeItem(key(shift, "tap:" + entry.id)); }
      });
      if (navigator.storage && navigator.storage.persist) { navigator.storage.persist(); }
      return roster;
    });
  }
  function waiting(shift) {
    return taps(shift).filter(function (tap) { return tap.state === "waiting"; });
  }
  /* Queue a tap with the token of the current roster download; a later download has a new one. */
  function tap(shift, newTap) {
    var roster = read(key(shift, "roster"));
    var all = taps(shift);
    newTap.id = id();
    newTap.at = new Date().toISOString();
    newTap.turn = all.length ? all[all.length - 1].turn + 1 : 1;
    newTap.state = "waiting";
    newTap.prepared = roster.prepared;
    newTap.phone_prepared_at = roster.phone_prepared_at;
    put(shift, newTap);
    return newTap;
  }
  function serialiseTap(entry) {
    var sent = { id: entry.id, action: entry.action, at: entry.at };
    ["sign_up_id", "number", "code", "walk_in", "over_places"].forEach(function (name) {
      if (entry[name]) { sent[name] = entry[name]; }
    });
    return sent;
  }
  /* Build a batch for one roster token, keeping each person's taps together. ``skipped``: rejected
     tokens. */
  function nextBatch(shift, skipped) {
    var all = waiting(shift).filter(function (entry) { return skipped.indexOf(entry.prepared) < 0; });
    if (!all.length) { return null; }
    var same = all.filter(function (entry) { return entry.prepared === all[0].prepared; });
    var batch = [];
    same.forEach(function (entry) {
      if (batch.indexOf(entry) >= 0 || batch.length >= 80) { return; }
      same.forEach(function (other) {
        var who = entry.sign_up_id || entry.number || entry.code;
        if ((other.sign_up_id || other.number || other.code) === who) { batch.push(other); }
      });
    });
    return batch.slice(0, 200);
  }
  /* Sync all pending taps and resolve with any clock warning. Taps on a roster downloaded by
     someone else are rejected as a whole; other batches are still sent. */
  function send(shift, clock, skipped, error) {
    skipped = skipped || [];
    var batch = nextBatch(shift, skipped);
    if (!batch) { return error ? Promise.reject(error) : Promise.resolve(clock || null); }
    return post(shift, "sync", function () {
      return {
        prepared: batch[0].prepared,
        phone_prepared_at: batch[0].phone_prepared_at,
        phone_sent_at: new Date().toISOString(),
        taps: batch.map(serialiseTap)
      };
    }).then(function (result) {
      result.taps.forEach(function (entry) {
        var stored = read(key(shift, "tap:" + entry.id));
        if (!stored) { return; }
        stored.state = entry.outcome === "done" ? "done" : "conflict";
        stored.outcome = entry.outcome;
        stored.problem = entry.problem;
        stored.told = entry.told;
        put(shift, stored);
      });
      return result.clock;
    }).then(function (warning) { return send(shift, warning || clock, skipped, error); }, function (failure) {
      if (failure.message !== "refused") { throw failure; }
      return send(shift, clock, skipped.concat(batch[0].prepared), failure);
    });
  }
  /* Let the roster expire now. kindhours.js deletes expired rosters, on every page. */
  function expire(shift) {
    var roster = read(key(shift, "roster"));
    roster.phone_expires_at = 1;
    store.setItem(key(shift, "roster"), JSON.stringify(roster));
    window.dispatchEvent(new Event("roster-expired"));
  }
  function forget(shift) {
    tapKeys(shift).concat(key(shift, "roster")).forEach(function (name) { store.removeItem(name); });
    if (window.caches) {
      window.caches.open("onsite-1").then(function (cache) { return cache.delete("/onsite/" + shift + "/offline"); });
    }
  }
  function hash(text) {
    if (!window.crypto || !window.crypto.subtle || !window.TextEncoder) {
      return Promise.reject(new Error("no hash"));
    }
    return window.crypto.subtle.digest("SHA-256", new TextEncoder().encode(text)).then(function (raw) {
      return Array.prototype.map.call(new Uint8Array(raw), function (byte) {
        return ("0" + byte.toString(16)).slice(-2);
      }).join("").slice(0, 24);
    });
  }
  window.OfflineStore = {
    roster: function (shift) { return read(key(shift, "roster")); },
    update: function (shift, roster) { store.setItem(key(shift, "roster"), JSON.stringify(roster)); },
    isDeclined: function (shift) { return Boolean(store.getItem(key(shift, "declined"))); },
    decline: function (shift) { store.setItem(key(shift, "declined"), "1"); },
    prepare: prepare,
    tap: tap,
    taps: taps,
    waiting: waiting,
    put: put,
    send: send,
    hash: hash,
    remove: function (shift, entry) { store.removeItem(key(shift, "tap:" + entry)); },
    expire: expire,
    forget: forget
  };
})();
