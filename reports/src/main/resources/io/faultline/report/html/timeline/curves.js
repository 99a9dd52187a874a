// What clients had of the system, drawn by uPlot.

const plots = [];
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

function shade(plot) {
  if (hidden.has("faults")) return;
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.beginPath();
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.clip();
  ctx.fillStyle = colour("--fault");
  for (const fault of faults) {
    if (fault.to < from || fault.from > to) continue;
    const x1 = plot.valToPos(fault.from / SECOND, "x", true);
    const x2 = plot.valToPos(fault.to / SECOND, "x", true);
    ctx.fillRect(x1, bbox.top, Math.max(2, x2 - x1), bbox.height);
  }
  ctx.restore();
}

// Latencies differ by powers of ten.
const LOGARITHMIC = { distr: 3, range: (_, low, high) => high > 0 ? uPlot.rangeLog(low, high, 10, true) : [0.001, 1] };
const powers = (plot, axis, low, high) => {
  const first = Math.round(Math.log10(low));
  return Array.from({ length: Math.round(Math.log10(high)) - first + 1 }, (_, i) => 10 ** (first + i));
};
const LINEAR = { range: (_, low, high) => [0, high > 0 ? high * 1.08 : 1] };

function plot(title, series, values, unit, scale) {
  const axis = { stroke: () => colour("--muted"), grid: { stroke: () => colour("--line"), width: 1 }, ticks: { show: false } };
  const names = series.map(([, name, paint, dash]) => make("span", { class: "key" }, key(paint, dash), name));
  curves.append(make("p", { class: "title" }, make("b", {}, title), ...names));
  plots.push(new uPlot({
    width: Math.max(200, stage.clientWidth), height: 104, padding: [10, RIGHT, 4, 0], legend: { show: false }, cursor: { show: false },
    scales: { x: { time: false, auto: false, range: () => [from / SECOND, to / SECOND] }, y: scale },
    axes: [{ ...axis, show: false }, { ...axis, size: () => left, space: 24, ...(scale.distr && { splits: powers }), values: (_, marks) => marks.map(mark => mark === null ? "" : unit(mark)) }],
    series: [{}, ...series.map(([kind, name, paint, dash]) => ({ label: name, kind, stroke: () => colour(paint), width: 1.6, dash, points: { show: false }, spanGaps: false }))],
    hooks: { drawClear: [shade] }
  }, values, curves));
}

function key(paint, dash) {
  const sign = draw("svg", { width: 22, height: 8, "aria-hidden": "true" });
  sign.append(draw("line", { class: "s-" + paint.slice(2), x1: 0, x2: 22, y1: 4, y2: 4, "stroke-width": 2, "stroke-dasharray": (dash || []).join(" ") }));
  return sign;
}

if (data.rates) {
  left = stage.clientWidth < 640 ? 52 : 150;
  const { window: size, done, failed, median, tail } = data.rates;
  const at = done.map((_, i) => (i + 0.5) * size / SECOND);
  // The last step may be cut short by the end of the run.
  const length = i => Math.min(size, END - i * size) / SECOND;
  const whole = i => length(i) > size / SECOND / 2;
  const rate = counts => counts.map((number, i) => whole(i) ? number / length(i) : null);
  const latency = values => values.map(micros => micros < 0 ? null : Math.max(1, micros) / 1e6);
  plot("Operations per second", [["done", "completed", "--curve-4"], ["lost", "rejected or lost", "--curve-2", [6, 4]]], [at, rate(done), rate(failed)], value => count(+value.toPrecision(6)), LINEAR);
  plot("Latency (logarithmic scale)", [["median", "p50", "--curve-3"], ["tail", "p99", "--curve-5", [6, 4]]], [at, latency(median), latency(tail)], value => span(value * SECOND), LOGARITHMIC);
}

function toggleCurves() {
  for (const plot of plots) {
    plot.series.forEach((series, i) => { if (i && series.show === hidden.has(series.kind)) plot.setSeries(i, { show: !hidden.has(series.kind) }); });
    const isEmpty = plot.series.every((series, i) => !i || hidden.has(series.kind));
    plot.root.hidden = isEmpty;
    plot.root.previousSibling.hidden = isEmpty;
  }
}
