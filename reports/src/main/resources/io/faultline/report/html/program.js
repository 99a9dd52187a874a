// Zooms the timeline of a run of programs, filters its log, and keeps the two in step.
// Times are in seconds.
(function () {
  "use strict";
  const byId = id => document.getElementById(id);
  const all = selector => Array.from(document.querySelectorAll(selector));
  const LEVELS = ["debug", "info", "warn", "error"];
  const MAX_ZOOM = 5000; // Browsers lose precision in wider drawings.
  const card = byId("lanes"), tracks = byId("tracks"), log = byId("log");
  const axis = document.querySelector(".axis > svg");
  const end = Number(card.dataset.end) || 1;
  const lines = Array.from(log.children, row => ({
    row,
    time: parseFloat(row.children[0].textContent),
    host: row.children[1].textContent,
    level: LEVELS.indexOf(row.classList[0]),
    text: row.children[2].textContent.toLowerCase(),
  }));
  let from = 0, to = end, cursor = Number(card.dataset.focus || 0);
  let visible = lines, current = null, scrolledTo = 0;

  function drawAxis() {
    const least = (to - from) / Math.max(2, axis.clientWidth / 65);
    const decade = 10 ** Math.floor(Math.log10(least));
    const step = [1, 2, 5, 10].map(factor => factor * decade).find(it => it >= least);
    const digits = Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
    axis.replaceChildren();
    for (let tick = Math.ceil(from / step); tick * step < to; tick++) {
      const fraction = (tick * step - from) / (to - from), x = fraction * 100 + "%";
      const label = (tick * step).toFixed(digits) + "s";
      if ((1 - fraction) * axis.clientWidth > 8 * label.length) {
        addToAxis("line", { class: "s-muted", x1: x, x2: x, y1: 4, y2: 18 });
        addToAxis("text", { class: "f-muted", x, dx: 3, y: 13 }).textContent = label;
      }
    }
  }

  // Keeps each label in the visible part of its bar, and hides it if it does not fit.
  // The label of a fault can shrink to its first word.
  function drawLabels() {
    const pixels = axis.clientWidth / (to - from);
    for (const box of all(".zoom > svg")) {
      const start = parseFloat(box.getAttribute("x")) / 100 * end;
      const stop = start + parseFloat(box.getAttribute("width")) / 100 * end;
      const room = (Math.min(stop, to) - Math.max(start, from)) * pixels;
      const label = box.firstChild;
      label.setAttribute("x", Math.max(0, from - start) * pixels + 5);
      const full = label.dataset.full ??= label.textContent;
      const isFault = box.previousSibling.classList.contains("f-fault");
      const forms = isFault ? [full, full.split(" ")[0]] : [full];
      label.textContent = forms.find(text => 6.5 * text.length + 6 <= room) ?? "";
    }
  }

  function addToAxis(name, attributes) {
    const element = document.createElementNS(axis.namespaceURI, name);
    Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
    return axis.appendChild(element);
  }

  // The distance of a time from the left edge of the tracks, in pixels.
  function offset(time) {
    const box = axis.getBoundingClientRect();
    return box.left - tracks.getBoundingClientRect().left + (time - from) / (to - from) * box.width;
  }

  function timeAt(event) {
    const box = axis.getBoundingClientRect();
    return from + Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)) * (to - from);
  }

  function drawCursor() {
    byId("cursor").hidden = cursor < from || cursor > to;
    byId("cursor").style.left = offset(cursor) - 1 + "px";
  }

  function zoom(start, stop) {
    const span = Math.min(end, Math.max(stop - start, end / MAX_ZOOM));
    from = Math.min(end - span, Math.max(0, (start + stop - span) / 2));
    to = from + span;
    for (const lane of all(".zoom")) {
      lane.setAttribute("x", -from / span * 100 + "%");
      lane.setAttribute("width", end / span * 100 + "%");
    }
    cursor = Math.min(to, Math.max(from, cursor));
    drawAxis();
    drawLabels();
    filter();
  }

  function zoomBy(factor) {
    zoom(cursor - (to - from) * factor / 2, cursor + (to - from) * factor / 2);
  }

  function pan(fraction) {
    zoom(from + (to - from) * fraction, to + (to - from) * fraction);
  }

  function filter() {
    const host = byId("host").value, level = Number(byId("level").value);
    const text = byId("text").value.toLowerCase();
    const rounding = 0.0005;
    visible = lines.filter(line => {
      const matches = (!host || line.host === host) && line.level >= level && line.text.includes(text)
        && line.time >= from - rounding && line.time <= to + rounding;
      if (line.row.hidden === matches) line.row.hidden = !matches;
      return matches;
    });
    const range = to - from < end ? `, from ${from.toFixed(3)}s to ${to.toFixed(3)}s` : "";
    byId("shown").textContent = `${visible.length} of ${lines.length} lines${range}`;
    goTo(cursor);
  }

  function goTo(time) {
    cursor = time;
    select(visible.find(line => line.time >= time - 0.0005) || visible[visible.length - 1]);
  }

  function select(line) {
    if (current) current.row.classList.remove("current");
    current = line;
    if (line) {
      line.row.classList.add("current");
      log.scrollTop = line.row.offsetTop - log.clientHeight / 3;
    }
    scrolledTo = log.scrollTop;
    drawCursor();
  }

  log.addEventListener("scroll", () => {
    if (log.scrollTop === scrolledTo) return;
    scrolledTo = -1;
    const line = visible.find(it => it.row.offsetTop >= log.scrollTop + log.clientHeight / 3);
    if (line) cursor = line.time;
    drawCursor();
  });

  // Shows a text beside the pointer, until the next click. Touch screens have no tooltips.
  function explain(text, event) {
    const tip = byId("picked"), box = tracks.getBoundingClientRect();
    tip.textContent = text;
    tip.hidden = !text;
    tip.style.left = Math.max(0, Math.min(event.clientX - box.left, box.width - tip.offsetWidth)) + "px";
    tip.style.top = event.clientY - box.top + 14 + "px";
  }
  addEventListener("pointerdown", () => { byId("picked").hidden = true; });

  let drag = null;
  tracks.addEventListener("pointerdown", event => {
    if (event.button !== 0 || !event.target.closest(".lane > svg")) return;
    const title = event.target.querySelector(":scope > title");
    drag = { x: event.clientX, time: timeAt(event), title: title ? title.textContent : "" };
    tracks.setPointerCapture(event.pointerId);
  });
  tracks.addEventListener("pointermove", event => {
    if (!drag) return;
    const edges = [offset(drag.time), offset(timeAt(event))];
    const selection = byId("selection");
    selection.hidden = false;
    selection.style.left = Math.min(...edges) + "px";
    selection.style.width = Math.abs(edges[0] - edges[1]) + "px";
  });
  tracks.addEventListener("pointerup", event => {
    if (!drag) return;
    const time = timeAt(event);
    if (Math.abs(event.clientX - drag.x) > 5) {
      zoom(Math.min(drag.time, time), Math.max(drag.time, time));
    } else {
      explain(drag.title, event);
      goTo(time);
    }
  });
  tracks.addEventListener("lostpointercapture", () => {
    drag = null;
    byId("selection").hidden = true;
  });

  byId("zoom-in").addEventListener("click", () => zoomBy(0.4));
  byId("zoom-out").addEventListener("click", () => zoomBy(2.5));
  byId("earlier").addEventListener("click", () => pan(-0.5));
  byId("later").addEventListener("click", () => pan(0.5));
  byId("whole").addEventListener("click", () => zoom(0, end));
  ["host", "level", "text"].forEach(id => byId(id).addEventListener("input", filter));
  addEventListener("resize", () => { drawAxis(); drawLabels(); drawCursor(); });

  for (const link of all(".evidence time a")) {
    link.addEventListener("click", event => {
      event.preventDefault();
      const line = lines.find(it => "#" + it.row.id === link.getAttribute("href"));
      if (line.row.hidden) {
        byId("host").value = byId("text").value = "";
        byId("level").value = "0";
        zoom(0, end);
      }
      byId("output").open = true;
      cursor = line.time;
      select(line);
      log.scrollIntoView({ block: "end" });
      log.focus({ preventScroll: true });
    });
  }

  byId("output").addEventListener("toggle", () => select(current));
  all(".controls").forEach(controls => { controls.hidden = false; });
  zoom(0, end);
})();
