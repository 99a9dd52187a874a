// The list of events: those in view that match.

const filter = byId("filter"), shown = byId("shown"), body = document.querySelector("#events tbody");
const topics = data.events.topics.filter(topic => data.events.sentences.some((_, i) => i % 2 === 0 && data.events.topics[data.events.sentences[i]] === topic));
filter.closest(".filter").after(make("div", { class: "chips", role: "group", "aria-label": "Event topics" },
  ...topics.map(topic => chip(topic, topic, hiddenTopics, search))));
filter.hidden = false;
filter.addEventListener("input", () => {
  wanted = filter.value.trim().toLowerCase();
  more = 1;
  search();
});

function search() {
  const words = wanted.split(/\s+/).filter(Boolean);
  matches = [];
  for (let n = 0; n < events.size; n++) {
    if (!hiddenTopics.has(events.topic(n)) && words.every(word => events.words(n).includes(word))) matches.push(n);
  }
  layout();
  list();
}

function list() {
  remember();
  // Matches are in order of time, and there may be a hundred thousand.
  const after = nanos => {
    let low = 0, high = matches.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (events.at[matches[middle]] < nanos) low = middle + 1; else high = middle;
    }
    return low;
  };
  const inView = matches.slice(after(from), after(to + 1));
  const rows = inView.slice(0, more * SHOWN).map(n => make("tr", { "data-n": n, class: n === selected ? "this" : "" },
    make("td", { class: "number" }, linkTo(n)),
    make("td", {}, make("span", { class: "topic t-" + events.topic(n) }, events.topic(n))),
    make("td", {}, events.text(n)),
    make("td", { class: "actor" }, events.who(n))));
  if (inView.length > rows.length) {
    rows.push(make("tr", { class: "cut" }, make("td", { colspan: "4" },
      button("Show more (" + count(inView.length) + " in total)", "Show more events", () => { more++; list(); }))));
  }
  body.replaceChildren(...rows);
  shown.textContent = counted(inView.length, "event")
    + (from > 0 || to < END ? " in the visible time range; " + count(matches.length) + " in the whole run" : "");
}

// A page that is loaded again shows the same stretch.
function remember() {
  history.replaceState({ from, to }, "");
}

function mark() {
  for (const row of body.children) row.classList.toggle("this", +row.dataset.n === selected);
}

if (data.events.leftOut.length) {
  const all = data.events.leftOut;
  const parts = [];
  for (let i = 0; i < all.length; i += 2) parts.push(make("li", {}, count(all[i]) + " × " + all[i + 1]));
  const sum = all.filter((_, i) => i % 2 === 0).reduce((a, b) => a + b, 0);
  byId("leftout").append(make("details", {}, make("summary", {}, counted(sum, "event") + " omitted from this report and its filter; see events.ndjson"), make("ul", {}, ...parts)));
}

// Links of the page to moments.
for (const element of document.querySelectorAll("[data-event]")) {
  element.replaceChildren(make("a", { href: "#event-" + element.dataset.event }, ...element.childNodes));
}
for (const element of document.querySelectorAll("[data-finding]")) {
  element.replaceChildren(make("a", { href: "#found-" + element.dataset.finding, title: "Show on the timeline" }, ...element.childNodes));
}

// The fixed picture of the same is for print.
const fixed = byId("fixed");
fixed.open = false;
window.addEventListener("beforeprint", () => { fixed.open = true; });
window.addEventListener("afterprint", () => { fixed.open = false; });
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => plots.forEach(plot => plot.redraw()));
new ResizeObserver(() => { if (stage.clientWidth !== width) layout(); }).observe(stage);
window.addEventListener("hashchange", remember);
const last = history.state;
search();
follow();
if (last && last.from < END) show(last.from, last.to);
