// On a page with several timelines, nothing lists events, and nothing is searched for.

function search() { layout(); }
function list() {}
function mark() {}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => plots.forEach(plot => plot.redraw()));
new ResizeObserver(() => { if (stage.clientWidth !== width) layout(); }).observe(stage);
layout();
follow();
