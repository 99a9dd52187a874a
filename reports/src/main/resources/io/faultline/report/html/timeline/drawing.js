// How the lanes are drawn.

// Geometry. Names are beside the lanes, or above them where the screen is narrow.

let width = 0, left = 0, height = 0, placed = [];
const RIGHT = 12, AXIS = 24;
const isNarrow = () => width < 640;
const x = nanos => left + (nanos - from) / (to - from) * (width - left - RIGHT);
const nanosAt = pixel => from + clamp((pixel - left) / (width - left - RIGHT), 0, 1) * (to - from);

function shownRows() {
  const shown = [];
  for (const row of rows) {
    if (hidden.has("alike") && alike.has(row.name)) continue;
    shown.push(row);
    if (open.has(row)) shown.push(...row.members);
  }
  return shown;
}

function layout() {
  if (!stage.clientWidth) return; // A hidden page has no room; it is drawn when it is shown.
  width = stage.clientWidth;
  left = isNarrow() ? 52 : 150;
  placed = [];
  let y = AXIS;
  const put = (lane, size) => {
    const isAbove = isNarrow() && lane.name.length > 5;
    if (isAbove) y += 14;
    placed.push({ lane, y, size, isAbove });
    y += size + 2;
  };
  for (const lane of above) if (!hidden.has(lane.kind)) put(lane, lane.kind === "partition" ? 24 : 20);
  if (wanted && matches.length) {
    put({ kind: "hits", name: "matches", bars: matches.map(n => ({ ink: "text", from: events.at[n], to: events.at[n], text: "", title: events.text(n), event: n })) }, 14);
  }
  if (!["belief", "recovery", "truth"].every(kind => hidden.has(kind))) {
    const all = shownRows();
    const size = all.length > 40 ? 14 : all.length > 12 ? 22 : 26;
    let place = "";
    if (all.length && !all[0].place) y += 8;
    for (const row of all) {
      if (row.place !== place) {
        place = row.place;
        y += 18;
        placed.push({ heading: place, y: y - 5 });
      }
      put(row, row.isMember ? 14 : size);
      if (row.busy?.length) {
        y -= 2; // The work belongs to the row above it.
        put({ kind: "busy", name: "", bars: row.busy }, 13);
        y += 4;
      }
    }
  }
  height = y + 4;
  lanes.setAttribute("viewBox", "0 0 " + width + " " + height);
  lanes.setAttribute("width", width);
  lanes.setAttribute("height", height);
  for (const plot of plots) plot.setSize({ width, height: plot.height });
  render();
}

// Steps of a clock, in seconds.
const CLOCK = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 28800, 86400];

function step(most) {
  const rough = (to - from) / most;
  const even = BY_CLOCK && rough > SECOND / 2 && CLOCK.find(size => size * SECOND >= rough);
  if (even) return even * SECOND;
  const unit = 10 ** Math.floor(Math.log10(rough));
  return [1, 2, 5, 10].map(times => times * unit).find(size => size >= rough);
}

function ticks() {
  const size = step(isNarrow() ? 4 : 10);
  const digits = Math.max(0, -Math.floor(Math.log10(size / SECOND) + 1e-9));
  const found = [];
  for (let t = Math.ceil(from / size) * size; t <= to; t += size) found.push([t, BY_CLOCK ? time(t).slice(0, Math.min(0, digits - 3) || undefined).replace(/\.$/, "") : (t / SECOND).toFixed(digits) + "s"]);
  return found;
}

// The parts of a partition's row, as shares of its height.
function part(bar) {
  const recovery = present.has("recovery") && !hidden.has("recovery");
  const truth = !hidden.has("truth");
  const belief = !hidden.has("belief");
  const parts = [["belief", belief ? 0.42 : 0], ["recovery", recovery ? 0.34 : 0], ["truth", truth ? 0.24 : 0]];
  const all = parts.reduce((sum, [, size]) => sum + size, 0) || 1;
  let top = 0;
  for (const [name, size] of parts) {
    if (name === bar.part) return [top / all, size / all];
    top += size;
  }
  return [0, 1];
}

function target(bar) {
  if (bar.finding) return LINK + "found-" + bar.finding;
  if (bar.entry !== undefined) return LINK + "event-" + bar.entry;
  if (bar.event !== undefined) return LINK + "event-" + events.index[bar.event];
  return LINK + "at-" + bar.from + (bar.name ? "-" + encodeURIComponent(bar.name) : "");
}

function drawBar(lane, bar, next, y, size, into, drawn) {
  if (bar.to < from || bar.from > to || hidden.has(bar.part)) return;
  const x1 = clamp(x(bar.from), left, width - RIGHT);
  const x2 = clamp(x(bar.to), left, width - RIGHT);
  // What lasts but a moment is drawn once in each pixel.
  if (x2 <= (drawn[bar.ink] || -1)) return;
  const isPoint = bar.from === bar.to;
  const isSign = isPoint && bar.text && (bar.ink === "bad" || bar.ink === "text");
  drawn[bar.ink] = Math.max(x2, x1 + (isSign ? 7 : 1));
  const [top, share] = bar.part ? part(bar) : [0, 1];
  let barHeight = share * size;
  let barTop = y + top * size;
  if (bar.share !== undefined && bar.share < 1) {
    const full = barHeight;
    barHeight = Math.max(1.5, full * bar.share);
    barTop += full - barHeight;
  }
  const isLink = ["findings", "faults", "busy"].includes(lane.kind);
  const link = draw("a", { href: target(bar), tabindex: isLink ? "0" : "-1", "aria-label": bar.title + ", " + time(bar.from) });
  link.append(draw("title", {}, bar.title + ", " + time(bar.from) + (isPoint ? "" : " to " + time(bar.to) + " (" + span(bar.to - bar.from) + ")")));
  if (!isSign) {
    const wide = Math.max(isLink ? 3 : 1.5, x2 - x1);
    link.append(draw("rect", { class: "f-" + bar.ink + (bar.part ? " part" : ""), x: x1, y: barTop, width: wide, height: barHeight }));
    // One leader may follow another at once.
    if (lane.kind === "leadership") link.append(draw("rect", { class: "f-text", x: x1, y: barTop, width: 1, height: barHeight }));
  } else {
    link.append(draw("rect", { class: "f-none touch", x: x1 - 7, y, width: 14, height: size }));
  }
  const letters = bar.text.length * 6.4 + 6;
  const middle = barTop + barHeight / 2 + 3.8;
  if (isSign) {
    link.append(draw("text", { class: "f-" + bar.ink + (bar.part ? " part" : ""), x: x1, y: middle, "text-anchor": "middle" }, bar.text));
  } else if (bar.text && letters <= x2 - x1 && barHeight >= 9) {
    const isHatched = bar.ink === "fault";
    link.append(draw("text", {
      class: isHatched ? "f-text plain" : "f-" + (ON[bar.ink] || "letter"), x: isHatched ? x1 + 5 : (x1 + x2) / 2, y: middle, "text-anchor": isHatched ? "start" : "middle"
    }, bar.text));
  } else if (bar.text && isLink) {
    const room = (next && next.from <= to ? x(next.from) : width - RIGHT) - x2;
    if (letters <= room) link.append(draw("text", { class: "f-muted", x: x2 + 5, y: middle }, bar.text));
  }
  into.append(link);
}

function render() {
  const all = document.createDocumentFragment();
  for (const [t, label] of ticks()) {
    all.append(draw("line", { class: "s-grid", x1: x(t), x2: x(t), y1: AXIS - 6, y2: height }));
    const anchor = x(t) > width - RIGHT - 20 ? "end" : "middle";
    all.append(draw("text", { class: "f-muted", x: anchor === "end" ? width : x(t), y: 13, "text-anchor": anchor }, label));
  }
  for (const { lane, heading, y, size, isAbove } of placed) {
    if (heading !== undefined) {
      all.append(draw("text", { class: "f-muted", x: isNarrow() ? 0 : left, y }, heading));
      continue;
    }
    const name = draw("text", {
      class: lane.isCulprit ? "f-bad" : lane.kind === "partition" ? "f-text" : "f-muted", x: isAbove ? 0 : left - 8, y: isAbove ? y - 3 : y + size / 2 + 4, "text-anchor": isAbove ? "start" : "end"
    }, lane.name);
    if (lane.members) {
      const isOpen = open.has(lane);
      name.textContent = (isOpen ? "▾ " : "▸ ") + lane.name;
      const toggle = draw("a", { href: "#live", role: "button", "aria-expanded": isOpen, "aria-label": lane.name + ", " + lane.story });
      toggle.addEventListener("click", event => {
        event.preventDefault();
        if (isOpen) open.delete(lane); else open.add(lane);
        layout();
      });
      toggle.append(name);
      all.append(toggle);
    } else {
      all.append(name);
    }
    if (lane.kind === "partition" || lane.kind === "belief" || lane.kind === "truth") {
      const ground = draw("rect", { class: lane.name === "coordinator" ? "f-phase" : "f-healthy", x: left, y, width: width - left - RIGHT, height: size });
      if (lane.story) ground.append(draw("title", {}, lane.name + ", " + lane.story + ": " + lane.who));
      all.append(ground);
    }
    const drawn = {};
    lane.bars.forEach((bar, i) => drawBar(lane, bar, lane.bars[i + 1], y, size, all, drawn));
  }
  const hadFocus = lanes.contains(document.activeElement);
  lanes.replaceChildren(all);
  if (hadFocus) stage.focus({ preventScroll: true });
  explain();
  range.textContent = from === 0 && to === END ? "the whole run, " + span(END) : time(from) + " to " + time(to) + " of " + span(END);
  for (const plot of plots) plot.setScale("x", { min: from / SECOND, max: to / SECOND });
  pointHere(cursor);
}

// What the colours, letters and textures of partitions mean that are in view.
let explained = "";
function explain() {
  const used = Object.keys(MEANING).filter(name => lanes.querySelector(".part.f-" + name));
  const elections = hidden.has("leadership") ? [] : above.filter(lane => lane.name === "elections").flatMap(lane => lane.bars);
  const signs = used.map(name => [name, ...MEANING[name].slice(1)]);
  if (elections.some(bar => bar.ink === "text")) signs.push(["text", "▲", "elected"]);
  if (elections.some(bar => bar.ink === "bad")) signs.push(["bad", "▽", "not elected"]);
  if (signs.join() === explained) return;
  explained = signs.join();
  legend.replaceChildren(...signs.map(([name, letter, meaning]) => {
    const isSign = name === "bad" || name === "text";
    const sign = draw("svg", { class: "sign", width: 26, height: 16, "aria-hidden": "true" });
    if (!isSign) sign.append(draw("rect", { class: "f-" + name, width: 26, height: 16 }));
    if (letter) sign.append(draw("text", { class: "f-" + (isSign ? name : ON[name] || "letter"), x: 13, y: 12, "font-size": 11, "text-anchor": "middle" }, letter));
    return make("li", {}, sign, make("span", {}, meaning));
  }));
}
