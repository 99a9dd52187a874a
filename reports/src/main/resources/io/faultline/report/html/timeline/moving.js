// Zoom, pan and cursor, by mouse, touch and keys.

// Timelines on one clock show the same stretch and the same instant.
const tell = (what, ...how) => RUN && document.dispatchEvent(new CustomEvent(what, { detail: { by: RUN, how } }));
const hear = (what, then) => RUN && document.addEventListener(what, ({ detail }) => { if (detail.by !== RUN) then(...detail.how); });
hear("stretch", (next, until) => view(next, until));
hear("instant", nanos => pointHere(nanos));

let frame = 0, later = 0;
function show(next, until) {
  view(next, until);
  tell("stretch", from, to);
}

function view(next, until) {
  const length = clamp(until - next, Math.min(LEAST, END), END);
  from = clamp(next, 0, END - length);
  to = from + length;
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(render);
  clearTimeout(later);
  later = setTimeout(list, 120);
}

function zoom(factor, around) {
  const centre = around !== undefined ? around : cursor >= from && cursor <= to ? cursor : (from + to) / 2;
  const length = clamp((to - from) * factor, LEAST, END);
  const share = (centre - from) / (to - from);
  show(centre - share * length, centre + (1 - share) * length);
}

const move = share => show(from + share * (to - from), to + share * (to - from));

function point(nanos) {
  pointHere(nanos);
  tell("instant", nanos);
}

function pointHere(nanos) {
  cursor = nanos;
  cluster.show(nanos);
  line.hidden = nanos < from || nanos > to;
  readout.textContent = nanos < 0 ? "At the end: " + state(END - 1) : state(nanos);
  if (line.hidden) return;
  line.style.left = x(nanos) + "px";
  line.firstChild.textContent = time(nanos);
  line.classList.toggle("late", x(nanos) > width - 90);
}

const covers = nanos => bar => bar.from <= nanos && nanos < bar.to;

const IDLE = "up but not serving";

// How the system is at a time, in a line.
function state(nanos) {
  const parts = [time(nanos)];
  const during = above.filter(lane => lane.kind === "phases").flatMap(lane => lane.bars).find(covers(nanos));
  if (during) parts.push(during.text);
  for (const lane of above.filter(it => it.name === "leader")) {
    const leads = (lane.bars.find(covers(nanos)) || {}).text;
    parts.push(leads ? "leader " + leads : "no leader");
  }
  const numbers = new Map();
  for (const row of rows) {
    const worst = new Map();
    for (const bar of row.bars) {
      if (bar.part !== "recovery" && covers(nanos)(bar)) worst.set(bar.part !== "truth" ? bar.ink : bar.ink === "halted" ? IDLE : "actually down", Math.round((row.size || 1) * bar.share));
    }
    // A bar of the suspected in a group counts those that have failed, too.
    if (row.size && worst.has("failed") && worst.has("suspected")) worst.set("suspected", worst.get("suspected") - worst.get("failed"));
    if (worst.has("actually down") && worst.has(IDLE)) worst.set(IDLE, worst.get(IDLE) - worst.get("actually down"));
    worst.forEach((size, what) => numbers.set(what, (numbers.get(what) || 0) + size));
  }
  for (const what of ["suspected", "failed", "actually down", IDLE]) if (numbers.get(what)) parts.push(count(numbers.get(what)) + " " + what);
  const inForce = new Set(faults.filter(covers(nanos)).map(fault => fault.name));
  if (inForce.size) parts.push("active faults: " + [...inForce].join(", "));
  if (data.rates) {
    const { window: size, done, failed, median, tail } = data.rates;
    const i = Math.min(done.length - 1, Math.floor(nanos / size));
    parts.push(count(done[i]) + " completed in " + span(size) + (failed[i] ? ", " + count(failed[i]) + " rejected or lost" : ""));
    if (tail[i] >= 0) parts.push("latency p50 " + span(median[i] * 1000) + ", p99 " + span(tail[i] * 1000));
  }
  return parts.join(" · ");
}

const pointers = new Map();
let began = null, wasDragged = false;
const place = event => event.clientX - stage.getBoundingClientRect().left;

stage.addEventListener("pointerdown", event => {
  if (event.button) return;
  pointers.set(event.pointerId, place(event));
  wasDragged = false;
  began = { at: place(event), from, to, moves: event.shiftKey || event.pointerType === "touch", spread: spread() };
});
const spread = () => {
  const at = [...pointers.values()];
  return at.length === 2 ? { middle: (at[0] + at[1]) / 2, wide: Math.max(10, Math.abs(at[0] - at[1])) } : null;
};
stage.addEventListener("pointermove", event => {
  if (!pointers.has(event.pointerId)) {
    if (event.pointerType === "mouse") point(nanosAt(place(event)));
    return;
  }
  pointers.set(event.pointerId, place(event));
  const now = spread();
  const scale = (began.to - began.from) / (width - left - RIGHT);
  if (now && began.spread) {
    wasDragged = true;
    const length = clamp((began.to - began.from) * began.spread.wide / now.wide, LEAST, END);
    const fixed = began.from + (began.spread.middle - left) * scale;
    const share = (now.middle - left) / (width - left - RIGHT);
    show(fixed - share * length, fixed + (1 - share) * length);
    return;
  }
  if (Math.abs(place(event) - began.at) < 5 && !wasDragged) return;
  if (!wasDragged) stage.setPointerCapture(event.pointerId);
  wasDragged = true;
  if (began.moves) {
    show(began.from - (place(event) - began.at) * scale, began.to - (place(event) - began.at) * scale);
  } else {
    const ends = [began.at, place(event)].map(pixel => clamp(pixel, left, width - RIGHT)).sort((a, b) => a - b);
    choice.hidden = false;
    choice.style.left = ends[0] + "px";
    choice.style.width = ends[1] - ends[0] + "px";
    point(nanosAt(place(event)));
  }
});
const release = event => {
  if (!pointers.delete(event.pointerId)) return;
  if (!choice.hidden && event.type === "pointerup") {
    const ends = [began.at, place(event)].map(nanosAt).sort((a, b) => a - b);
    if (ends[1] > ends[0]) show(ends[0], ends[1]);
  }
  choice.hidden = true;
};
stage.addEventListener("pointerup", release);
stage.addEventListener("pointercancel", release);
stage.addEventListener("dragstart", event => event.preventDefault());
stage.addEventListener("click", event => {
  if (wasDragged) {
    event.preventDefault();
    wasDragged = false;
  } else if (!event.target.closest("a") && place(event) > left) {
    location.replace(LINK + "at-" + Math.round(nanosAt(place(event))));
  }
}, true);
stage.addEventListener("dblclick", () => show(0, END));
stage.addEventListener("wheel", event => {
  const sideways = event.shiftKey ? event.deltaY || event.deltaX : Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
  if (event.ctrlKey || event.metaKey) zoom(Math.exp(clamp(event.deltaY, -100, 100) / 200), nanosAt(place(event)));
  else if (sideways) move(sideways / width);
  else return;
  event.preventDefault();
}, { passive: false });
stage.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const back = event.key === "ArrowLeft" ? -1 : event.key === "ArrowRight" ? 1 : 0;
  if (back && event.shiftKey) move(back * 0.25);
  else if (back) go(back);
  else if (event.key === "+" || event.key === "=") zoom(0.5);
  else if (event.key === "-") zoom(2);
  else if (event.key === "0" || event.key === "Home") show(0, END);
  else return;
  event.preventDefault();
});
