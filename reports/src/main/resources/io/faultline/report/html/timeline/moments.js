// Moments: an event, what caused it, and what it led to.

let selected = -1;

function go(back) {
  const isShown = n => !hiddenTopics.has(events.topic(n));
  let n = selected >= 0 && events.at[selected] === cursor ? selected + back : back > 0 ? events.first(Math.max(cursor, from)) : events.first(cursor) - 1;
  while (n >= 0 && n < events.size && !isShown(n)) n += back;
  if (n >= 0 && n < events.size) location.replace(LINK + "event-" + events.index[n]);
}

const linkTo = n => make("a", { href: LINK + "event-" + events.index[n] }, time(events.at[n]));
const item = n => make("li", n === selected ? { class: "this" } : {}, linkTo(n), " " + events.text(n));

function chain(n) {
  const causes = [];
  for (let at = n; at >= 0; at = events.cause[at]) causes.unshift(at);
  return causes;
}

// Shows the parts beside the last click, or else at the top of the timeline.
let clicked = null;
stage.addEventListener("click", event => { clicked = event.detail ? { x: event.pageX, y: event.pageY } : null; }, true);
stage.addEventListener("keydown", event => {
  clicked = null;
  if (event.key === "Escape") moment.replaceChildren();
});
function showMoment(...parts) {
  moment.replaceChildren(button("✕", "Close", () => moment.replaceChildren()), ...parts);
  const box = live.getBoundingClientRect();
  const left = clicked ? clicked.x - scrollX - box.left : box.width;
  moment.style.left = clamp(left, 0, box.width - moment.offsetWidth) + "px";
  moment.style.top = (clicked ? clicked.y - scrollY - box.top + 16 : stage.offsetTop) + "px";
}

// The work for which an event declares a shard failed, or during which it concerns that shard.
function workBehind(n, name) {
  const during = (row, work) => row.name === name && work.from <= events.at[n] && events.at[n] <= work.declared;
  return rows.flatMap(row => row.busy.filter(work => work.entry === events.index[n] || during(row, work)))[0];
}

function select(n, name) {
  selected = n;
  const causes = chain(n);
  const effects = [];
  let all = 0;
  for (let i = n + 1; i < events.size; i++) if (events.cause[i] === n && ++all <= 8) effects.push(i);
  const list = make("ol", {});
  causes.forEach((at, i) => {
    if (causes.length <= 12 || i < 3 || i >= causes.length - 8) list.append(item(at));
    else if (i === 3) list.append(make("li", {}, "… " + counted(causes.length - 11, "event") + " omitted"));
  });
  const parts = [make("h4", {}, time(events.at[n]) + ": " + events.text(n)), make("p", { class: "note" },
    "Observed by " + events.who(n) + "; entry " + count(events.index[n]) + " of the trace.")];
  const work = workBehind(n, name);
  if (work) parts.push(make("p", {}, work.cause));
  if (causes.length > 1) parts.push(make("h5", {}, "Causes"), list);
  else if (!work) parts.push(make("p", { class: "note" }, "None of the events in this report caused it."));
  if (all) parts.push(make("h5", {}, "Effects"), make("ul", {}, ...effects.map(item), ...(all > 8 ? [make("li", {}, "… and " + count(all - 8) + " more")] : [])));
  showMoment(...parts);
  reveal(events.at[n]);
}

function reveal(nanos) {
  if (nanos < from || nanos > to) show(nanos - (to - from) / 2, nanos + (to - from) / 2);
  point(nanos);
  mark();
}

function selectFinding(number) {
  const finding = data.findings[number - 1];
  if (!finding) return;
  const length = Math.max(finding.to - finding.from, END / 100);
  selected = events.ofEntry(finding.witness);
  const facts = make("ol", {});
  for (let i = 0; i < finding.facts.length; i += 2) {
    const n = events.ofEntry(finding.facts[i]);
    const isEvent = n >= 0 && events.index[n] === finding.facts[i];
    facts.append(make("li", {}, n < 0 ? "" : linkTo(n), " " + said(finding.facts[i + 1]) + (isEvent ? ": " + events.text(n) : "")));
  }
  showMoment(
    make("h4", {}, finding.label + (finding.certain ? "" : ", suspected")),
    make("p", {}, "From " + time(finding.from) + " to " + time(finding.to) + ": " + said(finding.sentence) + "."),
    ...(finding.facts.length ? [make("h5", {}, "Evidence"), facts] : []),
    make("h5", {}, "Causes"), make("ol", {}, ...(selected < 0 ? [] : chain(selected).slice(-12).map(item))),
    make("p", {}, make("a", { href: document.getElementById("finding-" + number) ? "#finding-" + number : "#found" }, "See Findings for details")));
  show(finding.from - length / 10, finding.to + length / 10);
  point(finding.from);
}

function follow() {
  const [, kind, number, name] = /^(event|at|found)-(\d+)(?:-(.*))?$/.exec(location.hash.startsWith(LINK) ? location.hash.slice(LINK.length) : "") || [];
  if (!kind) return;
  if (kind === "found") selectFinding(+number);
  const n = kind === "event" ? events.ofEntry(+number) : name ? events.near(+number, decodeURIComponent(name)) : -1;
  if (kind !== "found" && n >= 0) select(n, name && decodeURIComponent(name));
  else if (kind === "at") {
    reveal(+number);
    const last = events.first(+number + 1) - 1;
    const around = [];
    selected = -1;
    for (let i = Math.max(0, last - 3); i < Math.min(events.size, last + 4); i++) around.push(item(i));
    showMoment(make("h4", {}, time(+number)), make("h5", {}, "Nearby events"), make("ul", {}, ...around));
  }
  moment.scrollIntoView({ block: "nearest" });
}
window.addEventListener("hashchange", follow);
document.addEventListener("click", event => { if (!live.contains(event.target)) clicked = null; }, true);
