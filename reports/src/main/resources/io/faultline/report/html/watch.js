// Follows what is run, and shows each new run where the last one was looked at.
(() => {
  "use strict";
  const byId = id => document.getElementById(id);
  const now = byId("now"), run = byId("run");
  let change = +now.dataset.change, runs = +now.dataset.runs;

  // What did not change is not read aloud again.
  const write = (element, text) => { if (element.textContent !== text) element.textContent = text; };

  function show(status) {
    now.className = status.tone;
    write(byId("headline"), status.headline);
    write(byId("details"), status.details);
    if (change !== status.change) byId("problems").innerHTML = status.problems;
    document.title = status.headline + " – Faultline";
    change = status.change;
    if (runs === status.runs) return;
    runs = status.runs;
    run.hidden = runs === 0;
    run.contentWindow.location.reload();
  }

  function follow() {
    fetch("now?after=" + change).then(answer => answer.json()).then(show).then(follow, () => {
      write(byId("headline"), "faultline watch has stopped");
      write(byId("details"), "this report reconnects when you restart it with the same --port");
      now.className = "inconclusive";
      change = runs = -1;
      setTimeout(follow, 1000);
    });
  }
  follow();

  // Only what a frame has room for is printed: the whole run as wide as paper, and the picture that it opens for print.
  const PAPER = 700, PICTURE = 900;
  window.addEventListener("beforeprint", () => {
    run.style.width = PAPER + "px";
    run.style.height = run.contentDocument.documentElement.scrollHeight + PICTURE + "px";
  });
  window.addEventListener("afterprint", () => { run.style.width = run.style.height = ""; });
})();
