// The data of the page, and how texts and elements are made from it. Texts get into the page as text nodes alone, never as
// markup.
//
// All parts of the timeline share one scope. A page with several timelines has one scope for each, in which RUN is the end of
// the ids of its elements: -1, -2. Otherwise RUN is empty.

const byId = id => document.getElementById(id + RUN);
const live = byId("live");
const data = JSON.parse(byId("run-data").textContent);
const END = Math.max(data.end, +live.dataset.end || 0, 1); // timelines on one clock end together
const LINK = "#" + (RUN && RUN.slice(1) + "-");
const SECOND = 1e9;
const SHOWN = 300;
const LEAST = 1000; // nanoseconds that a view has at least

// What the inks of partitions mean, and on which part of a row they are.
const MEANING = {
  suspected: ["belief", "S", "suspected"], failed: ["belief", "F", "declared failed"],
  down: ["truth", "", "actually crashed"], stopped: ["truth", "", "actually stopped"],
  paused: ["truth", "", "actually paused"], "cut-off": ["truth", "", "actually cut off"],
  halted: ["truth", "", "up but not serving"],
  queued: ["recovery", "", "recovery: waiting for a quorum"], waiting: ["recovery", "", "recovery: waiting for a permit"],
  pausing: ["recovery", "", "recovery: waiting for quiescence"], backoff: ["recovery", "", "recovery: backing off"],
  detecting: ["recovery", "D", "recovery: detecting"], redistributing: ["recovery", "R", "recovery: redistributing"],
  rebalancing: ["recovery", "B", "recovery: rebalancing"], validating: ["recovery", "V", "recovery: validating"],
  bad: ["recovery", "✕", "recovery attempt failed"], text: ["recovery", "▲", "escalated to an operator"]
};
const ON = { failed: "letter-on-failed", found: "letter-on-found", busy: "letter-on-found", gone: "letter-on-found", healthy: "text", phase: "text", fault: "text", guessed: "letter" };
const KINDS = [
  ["done", "completed"], ["lost", "rejected or lost"], ["median", "latency p50"], ["tail", "latency p99"],
  ["faults", "faults"], ["findings", "findings"], ["leadership", "leadership"],
  ["belief", "controller view"], ["recovery", "recoveries"], ["truth", "ground truth"]
];

// Elements.

function make(name, attributes, ...content) {
  const element = document.createElement(name);
  for (const key in attributes) {
    if (key.startsWith("on")) element.addEventListener(key.slice(2), attributes[key]);
    else if (attributes[key] !== false) element.setAttribute(key, attributes[key] === true ? "" : attributes[key]);
  }
  element.append(...content);
  return element;
}

function draw(name, attributes, text) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const key in attributes) element.setAttribute(key, attributes[key]);
  if (text !== undefined) element.textContent = text;
  return element;
}

const clamp = (value, low, high) => Math.min(high, Math.max(low, value));
const count = number => String(number).replace(/\B(?=(\d{3})+$)/g, " ");
const counted = (number, noun) => count(number) + " " + noun + (number === 1 ? "" : "s");

// Instants are written in seconds with milliseconds, and finer only where the timeline shows a few milliseconds. Those of a run
// of an hour or more are written by the clock, 1:00:10.000, as Instants.java has them.
const BY_CLOCK = END >= 3600 * SECOND;
const two = number => String(number).padStart(2, "0");
const byClock = seconds => Math.floor(seconds / 3600) + ":" + two(Math.floor(seconds / 60) % 60) + ":" + two(seconds % 60);

function time(exact) {
  const nanos = to - from > 1e7 ? Math.round(exact / 1e6) * 1e6 : Math.round(exact);
  const whole = Math.floor(nanos / SECOND);
  const rest = String(nanos - whole * SECOND).padStart(9, "0").replace(/0{1,6}$/, "").padEnd(3, "0");
  return BY_CLOCK ? byClock(whole) + "." + rest : whole + "." + rest + "s";
}

// A sentence that others have written.
const said = sentence => !BY_CLOCK ? sentence
  : sentence.replace(/\b(at|from|to|until|since) (\d+)(\.\d+)s\b/gi, (_, word, whole, rest) => word + " " + byClock(+whole) + rest);

function span(nanos) {
  if (nanos >= 3600 * SECOND) return byClock(Math.round(nanos / SECOND));
  if (nanos >= SECOND) return +(nanos / SECOND).toFixed(3) + "s";
  return nanos >= 1e6 ? +(nanos / 1e6).toFixed(1) + "ms" : +(nanos / 1e3).toFixed(1) + "us";
}

// Events.

const events = (function () {
  const lines = data.events.log.split("\n");
  lines.pop();
  const size = lines.length;
  const index = new Float64Array(size), at = new Float64Array(size), cause = new Int32Array(size);
  const sentence = new Int32Array(size), actor = new Int32Array(size);
  let i = 0, t = 0;
  lines.forEach((line, n) => {
    const parts = line.split(" ", 5);
    index[n] = i += parseInt(parts[0], 36);
    at[n] = t += parseInt(parts[1], 36);
    sentence[n] = parseInt(parts[2], 36);
    actor[n] = parseInt(parts[3], 36);
    const back = parseInt(parts[4], 36);
    cause[n] = back ? n - back : -1;
  });
  const texts = new Array(size), words = new Array(size);
  const topic = n => data.events.topics[data.events.sentences[2 * sentence[n]]];
  function text(n) {
    if (texts[n] === undefined) {
      const numbers = lines[n].split(" ").slice(5);
      let next = 0;
      const text = data.events.sentences[2 * sentence[n] + 1].replace(/\u0001/g, () => numbers[next++]);
      texts[n] = said(text.charAt(0).toUpperCase() + text.slice(1));
    }
    return texts[n];
  }
  const who = n => data.events.actors[actor[n]];
  // The first event at a time or later.
  function first(nanos) {
    let low = 0, high = size;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (at[middle] < nanos) low = middle + 1; else high = middle;
    }
    return low;
  }
  return {
    size, at, cause, index, topic, text, who, first,
    words: n => words[n] = words[n] || (time(at[n]) + " " + topic(n) + " " + text(n) + " " + who(n)).toLowerCase(),
    // The event of an entry of the trace, or the last one before it.
    ofEntry: entry => {
      let low = 0, high = size;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (index[middle] <= entry) low = middle + 1; else high = middle;
      }
      return low - 1;
    },
    // The event with which something began: one that names it, or else the last one until then.
    near: (nanos, name) => {
      const until = first(nanos + 1);
      const named = new RegExp("(^|[^\\w])" + name.replace(/[^\w]/g, "\\$&") + "([^\\w]|$)");
      for (let n = first(nanos); name && n < until; n++) if (named.test(text(n))) return n;
      return Math.min(size - 1, first(nanos) < until ? first(nanos) : until - 1);
    }
  };
})();
