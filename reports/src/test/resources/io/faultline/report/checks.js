// What a reader would complain about. Tab evaluates these functions inside a page.

function visible(element) {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  return element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
    && style.clipPath === "none" && box.width > 1 && box.height > 1;
}

function texts() {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = [];
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement;
    const skipped = element.closest("script, style, noscript, title, [aria-hidden=true] title");
    if (walker.currentNode.data.trim() && !skipped && visible(element) && !outOfSight(element)) {
      found.push(walker.currentNode);
    }
  }
  return found;
}

// Texts for screen readers alone, and their ancestors.
function outOfSight(element) {
  for (let e = element; e; e = e.parentElement) {
    if (getComputedStyle(e).clipPath !== "none") return true;
  }
  return false;
}

function describe(element, text) {
  const at = element.id ? "#" + element.id : element.tagName.toLowerCase() + "." + (element.getAttribute("class") || "");
  return at + " \"" + text.trim().slice(0, 60) + "\"";
}

function boxOf(text) {
  const range = document.createRange();
  range.selectNodeContents(text);
  return range.getBoundingClientRect();
}

function cutOff() {
  const found = [];
  const width = document.documentElement.clientWidth;
  if (document.documentElement.scrollWidth > width) {
    found.push("the page is " + document.documentElement.scrollWidth + " wide in a window of " + width);
  }
  for (const text of texts()) {
    const box = boxOf(text);
    let scrolls = false;
    for (let e = text.parentElement; e && e !== document.body; e = e.parentElement) {
      const style = getComputedStyle(e);
      const edge = e.getBoundingClientRect();
      if (/auto|scroll/.test(style.overflowX)) {
        scrolls = true;
        break;
      }
      if (/hidden|clip/.test(style.overflowX) && (box.left < edge.left - 1 || box.right > edge.right + 1)) {
        found.push(describe(text.parentElement, text.data) + " is cut off by " + describe(e, ""));
        break;
      }
    }
    if (!scrolls && (box.left < -1 || box.right > width + 1)) {
      found.push(describe(text.parentElement, text.data) + " is outside of the page");
    }
  }
  return found;
}

function rgba(colour) {
  const parts = /^rgba?\(([^)]*)\)$/.exec(colour);
  if (!parts) return null;
  const [r, g, b, a = 1] = parts[1].split(/[,/ ]+/).map(Number);
  return [r, g, b, a];
}

function over(front, back) {
  return [0, 1, 2].map(i => front[i] * front[3] + back[i] * (1 - front[3])).concat(1);
}

function luminance(colour) {
  const [r, g, b] = colour.slice(0, 3).map(c => c / 255).map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(one, other) {
  const [high, low] = [luminance(one), luminance(other)].sort((a, b) => b - a);
  return (high + 0.05) / (low + 0.05);
}

// The colour behind a text; null where a texture is, or where the text is scrolled out of sight.
function behind(element, x, y) {
  const layers = [];
  if (element instanceof SVGElement) {
    const stack = document.elementsFromPoint(x, y);
    const start = stack.findIndex(e => e === element || element.contains(e) || e.contains(element));
    if (start < 0) return null;
    for (const e of stack.slice(start)) {
      if (!(e instanceof SVGElement)) break;
      if (!(e instanceof SVGGeometryElement) || e instanceof SVGLineElement) continue;
      const style = getComputedStyle(e);
      if (style.fill.startsWith("url")) return null;
      const colour = rgba(style.fill);
      if (colour) layers.push([...colour.slice(0, 3), colour[3] * style.opacity * style.fillOpacity]);
    }
  }
  for (let e = element; e; e = e.parentElement) {
    const colour = rgba(getComputedStyle(e).backgroundColor);
    if (colour) layers.push(colour);
  }
  return layers.reverse().reduce((back, front) => over(front, back), [255, 255, 255, 1]);
}

function faint(least) {
  const found = new Set();
  for (const text of texts()) {
    const element = text.parentElement;
    if (element.closest(":disabled")) continue;
    const box = boxOf(text);
    const isSvg = element instanceof SVGElement;
    const style = getComputedStyle(element);
    const colour = rgba(isSvg ? style.fill : style.color);
    if (!colour) continue;
    // At the edge between two shapes either may be hit.
    const backs = [-2, 0, 2].map(aside => behind(element, box.left + box.width / 2 + aside, box.top + box.height / 2));
    if (backs.includes(null)) continue;
    const back = backs.sort((one, other) => contrast(over(colour, other), other) - contrast(over(colour, one), one))[0];
    const ratio = contrast(over(colour, back), back);
    if (ratio < least) {
      found.add(describe(element, text.data) + " " + style.color + " on " + back.slice(0, 3).map(Math.round) + ": " + ratio.toFixed(2));
    }
  }
  return [...found];
}

// The labels of a drawing that cover each other.
function overlapping() {
  const found = [];
  const labels = new Map();
  for (const text of texts()) {
    const drawing = text.parentElement.closest(":not(svg, svg *) > svg");
    if (drawing) labels.set(drawing, [...labels.get(drawing) || [], { text, box: boxOf(text) }]);
  }
  for (const all of labels.values()) {
    all.forEach((one, i) => all.slice(i + 1).forEach(other => {
      const across = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
      const down = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
      // A line's box is about a third higher than its letters.
      if (across > 1 && down > one.box.height / 3) found.push(describe(one.text.parentElement, one.text.data) + " overlaps \"" + other.text.data + "\"");
    }));
  }
  return found;
}
