/* Keep the line "Will count as" true while the form is filled in. The title suggests what the
   activity is and its plan item, each only while the user has not chosen her own.
   A form's content can be replaced, so its fields are looked up each time. */
(function () {
  "use strict";
  var PAUSE_MS = 300;
  var SENT_FIELDS = ["title", "kind", "organisation_id", "nature", "guests", "fen", "last_day", "learners"];
  var timer;
  var requests = 0;
  if (!window.fetch || !window.URLSearchParams) { return; }

  function part(name) { return document.getElementById("will-count" + (name ? "-" + name : "")); }
  function form() { return part().closest("form"); }
  function all(selector) { return Array.from(form().querySelectorAll(selector)); }
  function field(name) { return name ? form().elements.namedItem(name) : null; }
  function typed(name) { return field(name) ? field(name).value : ""; }
  function select() { return document.getElementById("f-belongs-task"); }
  function isUntouched(control, proposal) { return Boolean(control && field(proposal)) && control.value === typed(proposal); }
  function notify(control) { control.dispatchEvent(new Event("change", { bubbles: true })); }

  function showNature(nature) {
    if (!isUntouched(field("nature"), "proposed.nature") || nature === typed("nature")) { return; }
    field("proposed.nature").value = nature;
    all("[name=nature]").forEach(function (radio) { radio.checked = radio.value === nature; });
    notify(document.getElementById("f-nature"));
  }
  function showProposal(item) {
    if (!isUntouched(select(), "plan_proposal")) { return; }
    var isOffered = Array.from(select().options).some(function (option) { return option.value === item.id; });
    if (!isOffered) { select().add(new Option(item.label, item.id)); }
    select().value = item.id;
    field("plan_proposal").value = item.id;
    part("reason").textContent = item.reason;
  }
  function showChoices() {
    all(".relabelled").forEach(function (wrapper) {
      wrapper.querySelector("label").firstChild.textContent = wrapper.dataset[typed("nature") || "service"] + " ";
    });
    if (!select()) { return; }
    var item = part("item");
    item.textContent = select().value ? item.dataset.format.split("{}").join(select().selectedOptions[0].text) : item.dataset.blank;
    part("reason").hidden = !isUntouched(select(), "plan_proposal");
  }
  function buildQuery() {
    var query = new URLSearchParams({ form: part().dataset.form, day: typed(part().dataset.day) });
    SENT_FIELDS.forEach(function (name) { query.set(name, typed(name)); });
    if (isUntouched(field("nature"), "proposed.nature")) { query.set("suggest", "yes"); }
    query.set("shifts", all("[name^='shifts.'][name$='.day']").length);
    if (all("[name$='.gives']").some(function (gives) { return gives.value === "training"; })) { query.set("gives", "training"); }
    return query;
  }
  function refresh() {
    requests += 1;
    var number = requests;
    fetch(part().dataset.url + "?" + buildQuery(), { headers: { Accept: "application/json" } })
      .then(function (response) { return response.ok ? response.json() : Promise.reject(); })
      .then(function (answer) {
        if (number !== requests) { return; }
        part("figures").textContent = answer.figures;
        showProposal(answer);
        showNature(answer.nature);
        showChoices();
      })
      .catch(function () { /* the year's check offers the same choices later */ });
  }
  function refreshSoon() {
    showChoices();
    requests += 1; /* an answer that is on its way is about older values */
    window.clearTimeout(timer);
    timer = window.setTimeout(refresh, PAUSE_MS);
  }

  document.addEventListener("input", function (event) {
    var name = event.target.name || "";
    if (SENT_FIELDS.indexOf(name) >= 0 || name === part().dataset.day || /\.gives$/.test(name)) { refreshSoon(); }
  });
  document.addEventListener("change", function (event) {
    if (event.target.closest("#f-nature")) { refreshSoon(); }
    if (event.target === select()) { showChoices(); }
  });
  /* A script has filled in some fields, or replaced them. */
  document.addEventListener("prefilled", refreshSoon);
  if (typed("title")) { refresh(); }
})();
