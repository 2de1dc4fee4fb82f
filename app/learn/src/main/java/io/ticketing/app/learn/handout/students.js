// Shows one slide at a time. The address names it: #lesson-5-lease/2 is the second question of that lesson.
const MIN_SWIPE_PIXELS = 60;

const sections = [...document.querySelectorAll("section")];
const slides = [...document.querySelectorAll(".slide")];
const backButton = document.getElementById("back");
const nextButton = document.getElementById("next");
let current = slides[0];
let swipeStart = null;

const slidesOf = (section) => [...section.querySelectorAll(".slide")];
const closedSolution = () => current.querySelector(".solution:not([open])");
const openSolution = () => current.querySelector(".solution[open]");

function addressOf(slide) {
  const index = slidesOf(slide.parentElement).indexOf(slide);
  return `#${slide.parentElement.id}${index > 0 ? `/${index}` : ""}`;
}

function addressedSlide() {
  const [id, index] = location.hash.slice(1).split("/");
  const candidates = slidesOf(sections.find((section) => section.id === id) ?? sections[0]);
  return candidates[Number(index)] ?? candidates[0];
}

function show(slide) {
  current = slide;
  sections.forEach((section) => (section.hidden = section !== slide.parentElement));
  slides.forEach((other) => (other.hidden = other !== slide));
  // Until its answer is revealed, a question shows the picture of the step before it.
  if (slide.lastElementChild.matches(".solution")) {
    slide.append(slide.previousElementSibling.querySelector("figure").cloneNode(true));
  }
  setRevealed(false);
}

function setRevealed(isRevealed) {
  current.querySelector(".solution")?.toggleAttribute("open", isRevealed);
  updateControls();
  scrollTo(0, 0);
}

function updateControls() {
  backButton.disabled = current === slides[0];
  nextButton.textContent = closedSolution()?.querySelector("summary").textContent ?? current.dataset.next;
  document.getElementById("announcement").textContent = current.querySelector(openSolution() ? ".answer" : ".prompt").textContent;
}

// Only a change of lesson enters the history, so that the browser's Back button leaves a lesson at once.
function goTo(slide) {
  const isSameLesson = slide.parentElement === current.parentElement;
  show(slide);
  if (isSameLesson) {
    location.replace(addressOf(slide));
  } else {
    location.assign(addressOf(slide));
  }
}

function forward() {
  if (closedSolution()) {
    setRevealed(true);
  } else {
    goTo(slides[slides.indexOf(current) + 1] ?? slides[0]);
  }
}

function back() {
  if (openSolution()) {
    setRevealed(false);
  } else if (current !== slides[0]) {
    goTo(slides[slides.indexOf(current) - 1]);
    setRevealed(true);
  }
}

function actionOf(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) return null;
  switch (event.key) {
    case "ArrowRight":
    case "PageDown":
      return forward;
    case "ArrowLeft":
    case "PageUp":
      return back;
    case " ":
      if (event.shiftKey) return back;
      return event.target.matches("button, summary") ? null : forward;
    default:
      return null;
  }
}

addEventListener("keydown", (event) => {
  const action = actionOf(event);
  if (action) {
    event.preventDefault();
    action();
  }
});

// In a page that is zoomed in, a swipe pans the picture instead.
addEventListener("touchstart", (event) => {
  swipeStart = event.touches.length === 1 && visualViewport.scale < 1.05 ? event.touches[0] : null;
});

addEventListener("touchend", (event) => {
  if (!swipeStart) return;
  const right = event.changedTouches[0].clientX - swipeStart.clientX;
  const down = event.changedTouches[0].clientY - swipeStart.clientY;
  if (Math.abs(right) > Math.max(MIN_SWIPE_PIXELS, 2 * Math.abs(down))) {
    (right < 0 ? forward : back)();
  }
});

addEventListener("hashchange", () => {
  if (addressedSlide() !== current) show(addressedSlide());
});
addEventListener("toggle", updateControls, { capture: true });
backButton.addEventListener("click", back);
nextButton.addEventListener("click", forward);

document.documentElement.classList.add("slideshow");
document.querySelectorAll(".recap").forEach((recap) => (recap.open = true));
document.querySelector("footer").hidden = false;
show(addressedSlide());
