// The picture of the cluster: it shows the instant at which the cursor of the timeline is, and moves that.

const PLAYS = 20000; // milliseconds that the whole run takes

const cluster = (function () {
  const card = byId("cluster");
  if (!card) return { show: () => {} };
  const { spots, looks, charge, cuts, telling } = data.cluster;
  const [frame, ...others] = card.querySelectorAll(".frame");
  others.forEach(other => { other.hidden = true; });
  const boxes = [...frame.querySelectorAll("[data-spot]")];
  const dots = [...frame.querySelectorAll("[data-dot]")];
  const links = [...frame.querySelectorAll("[data-link]")].map(element => [element, ...element.dataset.link.split(" ")]);
  const SIGNS = { "is-doubted": "?", "is-partly": "–", "is-down": "✕" };

  // The place of what is so at a time, in a list whose entries have so many parts, the first of them their time.
  function last(list, parts, nanos) {
    let low = 0, high = list.length / parts - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (list[middle * parts] <= nanos) low = middle; else high = middle - 1;
    }
    return low * parts;
  }

  const changes = [...new Set([...spots.flatMap(list => list.filter((_, i) => i % 2 === 0)),
    ...charge.filter((_, i) => i % 2 === 0), ...cuts.filter((_, i) => i % 4 === 0)])].sort((a, b) => a - b);
  const set = (element, text) => { if (element.textContent !== text) element.textContent = text; };

  const slider = make("input", { type: "range", min: 0, max: 1000, step: 1, value: 0, "aria-label": "Time", oninput: () => {
    stop();
    go(slider.value / 1000 * END);
  } });
  const play = button("Play", "Play the run", () => playing ? stop() : start());
  const title = frame.querySelector("h4");
  title.setAttribute("role", "status");
  title.after(make("div", { class: "tools" }, play,
    button("◀ Change", "Go to the previous change", () => stepBy(-1)), button("Change ▶", "Go to the next change", () => stepBy(1)),
    ...(telling < 0 ? [] : [button("Worst", "Go to the worst moment", () => { stop(); go(telling); })]), slider));

  let now = 0, playing = 0;

  // An instant of the run is where the timeline's cursor is.
  function go(nanos) {
    if (nanos < from || nanos > to) show(nanos - (to - from) / 2, nanos + (to - from) / 2);
    point(clamp(nanos, 0, END));
  }

  function stepBy(back) {
    stop();
    const next = back > 0 ? changes.find(at => at > now) : changes.findLast(at => at < now);
    if (next !== undefined) go(next);
  }

  function start() {
    const begin = performance.now(), first = now >= END ? 0 : now;
    play.textContent = "Pause";
    const tick = clock => {
      const next = first + (clock - begin) / PLAYS * END;
      go(next);
      if (next >= END) stop(); else playing = requestAnimationFrame(tick);
    };
    playing = requestAnimationFrame(tick);
  }

  function stop() {
    cancelAnimationFrame(playing);
    playing = 0;
    play.textContent = "Play";
  }

  return {
    show(nanos) {
      // Without a cursor it shows the end, as the timeline's readout does.
      now = nanos < 0 ? END : nanos;
      set(title, nanos < 0 ? "At the end" : now === 0 ? "At the start" : "At " + time(now));
      slider.value = now / END * 1000;
      slider.setAttribute("aria-valuetext", time(now));
      const leader = charge[last(charge, 2, now) + 1], inCharge = leader.split(" ")[0];
      set(frame.querySelector(".charge"), leader);
      const cut = last(cuts, 4, now);
      set(frame.querySelector(".cut"), cuts[cut + 1]);
      const sides = cuts[cut + 2].split(","), closed = cuts[cut + 3].split(" ");
      for (const box of boxes) {
        const number = +box.dataset.spot;
        const look = 2 * spots[number][last(spots[number], 2, now) + 1];
        if (box.className !== looks[look]) box.className = looks[look];
        set(box.querySelector("span"), looks[look + 1]);
        set(box.querySelector("i"), sides[number] || "");
        const dot = dots[number];
        if (!dot) continue;
        dot.setAttribute("class", looks[look]);
        set(dot.querySelector(".sign"), inCharge === dot.lastChild.textContent ? "★" : SIGNS[looks[look]] || "");
      }
      for (const [link, one, other] of links) {
        const ways = [[one, other], [other, one]].filter(([a, b]) => closed.includes(sides[a] + ">" + sides[b]));
        link.setAttribute("class", ["whole", "half", "cut"][ways.length]);
      }
    }
  };
})();
