// Sends a learner's actions to ClassSite, and shows the status that it answers with.
"use strict";

const POLL_MILLIS = 1000;
const AFTER_ACTION_MILLIS = 200;
const TIMEOUT_MILLIS = 5000;
const UNKNOWN_LEARNER = 410;

const statusLine = document.getElementById("status");
const buttons = document.querySelectorAll("[data-action]");
const offline = { phase: "FAILED", status: statusLine.dataset.offline, lock: "", actions: [] };
let latestRequest = 0;
let nextPoll;

function show(state) {
  // A screen reader would read the status again if the same text were set.
  if (statusLine.textContent !== state.status) {
    statusLine.textContent = state.status;
  }
  statusLine.className = state.phase;
  document.getElementById("lock").textContent = state.lock;
  for (const button of buttons) {
    button.disabled = !state.actions.includes(button.dataset.action);
  }
}

async function fetchState(method, path) {
  const timeout = new AbortController();
  setTimeout(() => timeout.abort(), TIMEOUT_MILLIS);
  const response = await fetch(path, { method, signal: timeout.signal });
  if (response.status === UNKNOWN_LEARNER) {
    // The teacher has started a new class, so the page asks for a name again.
    location.reload();
  }
  return response.json();
}

async function update(method, path, pollMillis) {
  clearTimeout(nextPoll);
  const request = ++latestRequest;
  const state = await fetchState(method, path).catch(() => offline);
  if (request === latestRequest) {
    show(state);
    nextPoll = setTimeout(poll, pollMillis);
  }
}

function poll() {
  update("GET", "/status", POLL_MILLIS);
}

for (const button of buttons) {
  button.addEventListener("click", () => update("POST", button.dataset.action, AFTER_ACTION_MILLIS));
}

// Browsers offer navigator.clipboard only to pages that are served over HTTPS.
document.getElementById("copy").addEventListener("click", ({ target }) => {
  getSelection().selectAllChildren(document.getElementById("program"));
  if (document.execCommand("copy")) {
    target.textContent = target.dataset.done;
  }
});

poll();
