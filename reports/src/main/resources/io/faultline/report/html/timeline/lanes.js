// What the timeline shows, and the elements that hold it.

const ink = number => data.inks[number];

function barsOf(row, flat, name, size) {
  const bars = [];
  const step = size ? 4 : 3;
  for (let i = 0; i < flat.length; i += step) {
    const [part, letter, meaning] = MEANING[ink(flat[i])];
    const share = size ? flat[i + 3] / size : 1;
    const title = size ? count(flat[i + 3]) + " of " + name + " " + meaning : name + " " + meaning;
    bars.push({ ink: ink(flat[i]), from: flat[i + 1], to: flat[i + 1] + flat[i + 2], part, text: size ? "" : letter, title, share, name: size ? "" : name });
  }
  return bars;
}

// Bars that would lie on each other get lanes of their own, a few at most.
function pack(kind, name, bars) {
  const lanes = [];
  bars.sort((one, other) => one.from - other.from);
  for (const bar of bars) {
    let lane = lanes.find(it => it.until <= bar.from);
    if (!lane) {
      lane = lanes.length < 4 ? { kind, name: lanes.length ? "" : name, bars: [], until: 0 } : lanes[3];
      if (!lanes.includes(lane)) lanes.push(lane);
    }
    lane.bars.push(bar);
    lane.until = Math.max(lane.until, bar.to, bar.from + END / 200);
  }
  return lanes;
}

const above = [];
for (const lane of data.lanes) {
  const bars = [];
  for (let i = 0; i < lane.bars.length; i += 5) {
    const [paint, from, length, text, title] = lane.bars.slice(i, i + 5);
    const names = { faults: lane.name, findings: "" };
    bars.push({ ink: ink(paint), from, to: from + length, text, title, name: names[lane.kind] || "" });
  }
  if (lane.kind === "faults" || lane.name === "violated") above.push(...pack(lane.kind, lane.name, bars));
  else above.push({ kind: lane.kind, name: lane.name, bars });
}
const found = new Map();
data.findings.forEach((finding, i) => {
  const key = finding.label + finding.certain;
  if (!found.has(key)) found.set(key, []);
  found.get(key).push({
    ink: finding.certain ? "found" : "guessed", from: finding.from, to: finding.to, text: "", finding: i + 1,
    title: finding.label + (finding.certain ? "" : ", suspected") + ": " + said(finding.sentence)
  });
});
const firstOther = above.findIndex(lane => lane.kind === "leadership");
const foundLanes = [...found].flatMap(([, bars]) => pack("findings", data.findings[bars[0].finding - 1].label.replace(/\{.*/, ""), bars));
above.splice(firstOther < 0 ? above.length : above.findIndex(lane => lane.kind === "phases") + 1, 0, ...foundLanes);
const ORDER = ["phases", "faults", "findings", "leadership", "truth", "belief"];
above.sort((one, other) => ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind));
const faults = above.filter(lane => lane.kind === "faults").flatMap(lane => lane.bars);

// Where operations are paused for a recovery, partitions that are up serve nobody either.
const pauses = above.filter(lane => lane.kind === "truth" && lane.name === "operations").flatMap(lane => lane.bars);
function withPauses(bars, name, size) {
  const [part, text, meaning] = MEANING.halted;
  const title = (size ? "all of " : "") + name + " " + meaning;
  return [...pauses.map(({ from, to }) => ({ ink: "halted", from, to, part, text, title, share: 1, name: "" })), ...bars];
}

const rows = data.rows.map(row => ({
  kind: "partition", name: row.name, place: row.place, story: row.story, who: row.who, size: row.size, isCulprit: row.isCulprit,
  busy: (row.busy || []).map(work => ({ ...work, ink: "busy", text: work.label, title: row.name + " " + work.label })),
  bars: withPauses(barsOf(row, row.bars, row.name, row.size), row.name, row.size),
  members: row.members && Array.from({ length: row.members.length / 2 }, (_, i) => ({
    kind: "partition", name: row.members[2 * i], place: row.place, isMember: true,
    bars: withPauses(barsOf(row, row.members[2 * i + 1], row.members[2 * i], 0), row.members[2 * i], 0)
  }))
}));

// What is shown.

let from = 0, to = END, cursor = -1, wanted = "", more = 1, matches = [];
const alike = new Set((live.dataset.alike || "").split(" ").filter(Boolean));
const hidden = new Set(alike.size ? ["alike"] : []), hiddenTopics = new Set(), open = new Set();
const present = new Set(above.map(lane => lane.kind));
rows.forEach(row => row.bars.forEach(bar => present.add(bar.part)));
if (rows.length) present.add("belief").add("truth");
if (data.rates) ["done", "lost", "median", "tail"].forEach(kind => present.add(kind));

const stage = make("div", { id: "stage" + RUN, class: "stage", tabindex: "0", role: "group", "aria-label": "Timeline", "aria-describedby": "keys" + RUN });
const curves = make("div", { class: "curves" });
const lanes = draw("svg", { class: "lanes figure", role: "group", "aria-label": "Lanes" });
const line = make("div", { class: "cursor", hidden: true }, make("span", {}));
const choice = make("div", { class: "choice", hidden: true });
const range = make("output", { id: "range" + RUN });
const readout = make("p", { class: "readout" });
const legend = make("ul", { class: "legend" });
const moment = make("div", { id: "moment" + RUN, class: "moment tip", role: "status" });
const button = (text, label, action) => make("button", { type: "button", "aria-label": label, title: label, onclick: action }, text);
const chip = (text, key, set, change) => make("label", { class: "chip" },
  make("input", { type: "checkbox", checked: true, value: key, onchange: event => {
    if (event.target.checked) set.delete(key); else set.add(key);
    change();
  } }), text);

function foldedChip(text) {
  const folded = chip(text, "alike", hidden, () => layout());
  folded.firstChild.checked = false;
  return folded;
}

live.append(
  make("p", { class: "look", id: "keys" + RUN },
    "Click a bar for its cause; drag or pinch to zoom. ",
    make("span", { class: "keys" }, "Keys: ← and → step through events, or pan with Shift; + and − zoom; 0 shows all.")),
  make("div", { class: "tools" },
    button("+", "Zoom in", () => zoom(0.5)), button("−", "Zoom out", () => zoom(2)),
    button("◀", "Earlier", () => move(-0.5)), button("▶", "Later", () => move(0.5)),
    button("Whole run", "Show the whole run", () => show(0, END)), range),
  make("div", { class: "chips", role: "group", "aria-label": "Visible lanes" },
    ...KINDS.filter(([kind]) => present.has(kind)).map(([kind, text]) => chip(text, kind, hidden, () => { toggleCurves(); layout(); })),
    ...(alike.size ? [foldedChip(counted(alike.size, "row") + " identical in all runs")] : [])),
  readout, stage, legend, moment);
stage.append(curves, lanes, choice, line);
live.hidden = false;
