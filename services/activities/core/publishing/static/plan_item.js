/* Select the plan item that fits the title while it is typed, unless the user has chosen her own.
   A form's content can be replaced, so its fields are looked up each time. */
(function () {
  "use strict";
  var PAUSE_MS = 300;
  var timer;
  var requests = 0;
  if (!window.fetch || !window.URLSearchParams) { return; }

  function select() { return document.querySelector("select[data-propose]"); }
  function field(name) { return select().form.elements.namedItem(name); }
  function typed(name) { return name && field(name) ? field(name).value : ""; }
  function isUntouched() { return select().value === typed("plan_proposal"); }
  function showNote() { document.getElementById("plan-item-proposed").hidden = !(select().value && isUntouched()); }

  function show(item) {
    var isOffered = Array.from(select().options).some(function (option) { return option.value === item.id; });
    if (!isOffered) { select().add(new Option(item.label, item.id)); }
    select().value = item.id;
    field("plan_proposal").value = item.id;
    select().dispatchEvent(new Event("change", { bubbles: true }));
    showNote();
    /* Starting at once and logging a past activity have no later step that would show the proposal. */
    var fold = select().closest("#start-form details, #sheet-form details");
    if (fold && item.id) { fold.open = true; }
  }
  function propose() {
    if (!isUntouched()) { return; }
    var query = new URLSearchParams({
      title: typed("title"),
      kind: typed("kind"),
      organisation_id: typed("organisation_id"),
      day: typed(select().dataset.day)
    });
    requests += 1;
    var number = requests;
    fetch(select().dataset.propose + "?" + query, { headers: { Accept: "application/json" } })
      .then(function (response) { return response.ok ? response.json() : Promise.reject(); })
      .then(function (item) { if (number === requests && isUntouched()) { show(item); } })
      .catch(function () { /* the plan's page offers to link the activity later */ });
  }
  function proposeSoon() {
    window.clearTimeout(timer);
    timer = window.setTimeout(propose, PAUSE_MS);
  }

  document.addEventListener("input", function (event) {
    if (!select()) { return; }
    var sources = ["title", "kind", "organisation_id", select().dataset.day];
    if (event.target === select()) { showNote(); }
    if (event.target.name && sources.indexOf(event.target.name) >= 0) { proposeSoon(); }
  });
  /* The heading of a pasted list has filled in the title or the date. */
  document.addEventListener("prefilled", function () { if (select()) { proposeSoon(); } });
  if (typed("title")) { propose(); }
})();
