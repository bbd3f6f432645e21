// The plugin renders all HTML. This script fetches it, patches the page and handles the keyboard.

const byId = (id) => document.getElementById(id);
const parameter = (name) => new URLSearchParams(location.search).get(name) ?? "";
const tileOf = (node) => document.querySelector(`.tiles a[href="?node=${CSS.escape(node)}"]`);

/** Changes only the children that differ, which preserves focus, selection and scrolling. */
function patch(target, source) {
  const existing = [...target.childNodes];
  const wanted = [...source.childNodes];
  existing.slice(wanted.length).forEach((old) => old.remove());
  wanted.forEach((next, index) => {
    const old = existing[index];
    if (!old) return target.append(next);
    if (old.isEqualNode(next)) return;
    const reusable = old instanceof Element && old.nodeName === next.nodeName
      && old.id === next.id && old.dataset.key === next.dataset.key;
    if (!reusable) return old.replaceWith(next);
    if (old.id === "activity") return; // has its own poller
    if (old.open) next.open = true; // the user expanded it
    for (const name of old.getAttributeNames()) if (!next.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    if (!old.matches(".copy")) patch(old, next); // a button keeps its confirmation
  });
}

/** Returns a function that loads the element `id` now, and then every `interval` milliseconds. */
function poller(id, interval, report) {
  let timer, request;
  return async function load(previous = {}) {
    clearTimeout(timer);
    request?.abort();
    const { signal } = (request = new AbortController());
    if (document.hidden || !byId(id)) return;
    try {
      const response = await fetch(id + location.search, {
        headers: { "If-None-Match": previous.tag ?? "" },
        // The first read of a large cluster may take minutes.
        signal: previous.tag ? AbortSignal.any([signal, AbortSignal.timeout(45_000)]) : signal,
      });
      const html = await response.text();
      if (response.ok) {
        if (html !== previous.html) show(id, html);
        previous = { html, tag: response.headers.get("ETag") };
      }
      report(response.status < 400 ? "" : html);
    } catch {
      if (signal.aborted) return;
      report("If it has stopped, run kubectl nodewright dashboard again and open the new address.");
    }
    timer = setTimeout(load, interval, previous);
  };
}

function show(id, html) {
  const template = document.createElement("template");
  template.innerHTML = html;
  const [panel, activity] = [byId("node"), byId("activity")];
  const focused = document.activeElement.closest(".tiles a")?.search;
  patch(byId(id), template.content);
  if (byId("activity") !== activity) loadActivity();
  if (byId("node") !== panel) {
    (byId("node") ?? tileOf(panel.dataset.key))?.focus({ preventScroll: true });
    (byId("node") ?? document.activeElement).scrollIntoView({ block: "nearest" });
  } else if (focused && document.activeElement.search !== focused) {
    tileOf(new URLSearchParams(focused).get("node"))?.focus({ preventScroll: true });
  }
}

const loadActivity = poller("activity", 2000, () => {});
const loadOverview = poller("overview", 1000, (problem) => {
  const state = problem ? "Disconnected" : byId("banners").dataset.connection;
  byId("offline").hidden = !problem;
  if (byId("offline-cause").textContent !== problem) byId("offline-cause").textContent = problem;
  if (document.body.dataset.connection !== state) byId("connection").textContent = state;
  document.body.dataset.connection = state;
});

function loadView() {
  byId("search").value = parameter("q");
  loadOverview();
}

function urlWith(name, value) {
  const url = new URL(location);
  if (value) url.searchParams.set(name, value);
  else url.searchParams.delete(name);
  url.searchParams.delete("page");
  return url;
}

/** The tile that an arrow key, Home or End leads to. */
function neighbour(tile, key) {
  const grid = tile.parentElement;
  const columns = getComputedStyle(grid).gridTemplateColumns.split(" ").length;
  const index = [...grid.children].indexOf(tile);
  const last = grid.children.length - 1;
  const moves = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns, Home: -index, End: last - index };
  if (!(key in moves)) return undefined;
  const grids = [...document.querySelectorAll(".tiles")];
  const adjacent = grids[grids.indexOf(grid) + Math.sign(moves[key])];
  return grid.children[index + moves[key]] ?? (moves[key] < 0 ? adjacent?.lastChild : adjacent?.firstChild);
}

/** Also selects the command, so that Ctrl-C works if the browser denies access to the clipboard. */
async function copy(button) {
  const command = button.previousElementSibling;
  getSelection().selectAllChildren(command);
  button.textContent = await navigator.clipboard.writeText(command.textContent).then(() => "Copied", () => "Press Ctrl-C");
  setTimeout(() => (button.textContent = "Copy"), 2000);
}

addEventListener("click", (event) => {
  if (event.target.matches(".copy")) return copy(event.target);
  const link = event.target.closest("a");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  // A tile's link omits the filters, so that changing one does not rewrite thousands of links.
  const url = link.closest(".tiles") ? urlWith("node", new URLSearchParams(link.search).get("node")) : link.href;
  history.pushState(null, "", url);
  loadView();
});

addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  let next;
  if (event.target === byId("search")) {
    if (event.key === "Enter" || event.key === "ArrowDown") next = document.querySelector(".tiles a, .grid a, #findings a");
  } else if (event.key === "/") {
    next = byId("search");
  } else if (event.key === "Escape") {
    byId("close")?.click();
  } else if (event.target.matches(".tiles a")) {
    next = neighbour(event.target, event.key);
  }
  if (next) {
    event.preventDefault();
    next.focus();
  }
});

let typing;
byId("search").addEventListener("input", ({ target }) => {
  history.replaceState(null, "", urlWith("q", target.value));
  clearTimeout(typing);
  typing = setTimeout(() => loadOverview(), 120);
});

byId("theme").addEventListener("change", ({ target }) => {
  localStorage.theme = document.documentElement.dataset.theme = target.value;
});

addEventListener("popstate", loadView);
document.addEventListener("visibilitychange", () => {
  loadOverview();
  loadActivity();
});
loadView();
byId("theme").value = document.documentElement.dataset.theme = localStorage.theme ?? "system";
