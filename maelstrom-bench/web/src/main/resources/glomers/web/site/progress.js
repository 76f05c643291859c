"use strict";

/* Shows which goals and challenges the reader has completed, and lets the home page continue where the reader stopped. */

class CourseProgress {
  /** The address of the lesson section or screen that the reader saw last, relative to the home page. */
  static #BOOKMARK_KEY = "glomers-bookmark";

  /** Marks the links to passed challenges and lessons, and updates the home page. */
  static draw() {
    const { passed, reached } = CourseProgress.#load();
    for (const link of CourseProgress.#links("a[data-challenges]")) {
      const isPassed = CourseProgress.#challengesOf(link).every((number) => passed.includes(number));
      link.classList.toggle("passed", isPassed);
      link.querySelector(".unseen")?.remove();
      if (isPassed) {
        link.append(Object.assign(document.createElement("span"), { className: "unseen", textContent: ", passed" }));
      }
    }
    if (document.body.matches(".first")) {
      CourseProgress.#drawTotal(reached);
      CourseProgress.#drawContinueLink(passed.length + reached.length > 0);
    }
  }

  /** Remembers the reader's position, if this page is a lesson or the tutorial. */
  static saveBookmark() {
    const lesson = document.querySelector(".lesson .outline [aria-current=page]")?.getAttribute("href")?.replace("../", "");
    const section = document.querySelector(".outline [aria-current=location]")?.getAttribute("href") ?? "";
    const address = document.body.matches(".tutorial") ? `tutorial.html${location.hash}` : lesson && lesson + section;
    try {
      if (address) {
        localStorage.setItem(CourseProgress.#BOOKMARK_KEY, address);
      }
    } catch {
      // Without storage, the home page starts at the first screen.
    }
  }

  /** Returns the numbers of the passed challenges and the IDs of the reached goals, which the tutorial's `Workspace` stores. */
  static #load() {
    /** @type {(name: string) => string} */
    const read = (name) => CourseProgress.#read(`glomers ${name}`);
    const [passed, reached] = ["challenges", "reached"].map((name) => read(name).split(" ").filter(Boolean));
    const released = ReleasedProgress.unconverted(read);
    return { passed: [...passed, ...released.passed], reached: [...reached, ...released.reached] };
  }

  /** @param {string[]} reachedIds */
  static #drawTotal(reachedIds) {
    const [count, total] = [".part.passed", ".part"].map((selector) => CourseProgress.#links(selector).length);
    const bar = /** @type {HTMLProgressElement} */ (document.querySelector("#total progress"));
    const screens = byId("total").dataset.screens?.split(" ") ?? [];
    const reached = screens.filter((id) => reachedIds.includes(id)).length;
    Object.assign(bar, { max: screens.length, value: reached });
    document.querySelector("#total span")?.replaceChildren(`${reached} of ${screens.length} goals reached, ${count} of ${total} challenges passed`);
  }

  /**
   * Points the home page's main link to the lesson or the screen that the reader saw last.
   * @param {boolean} hasProgress
   */
  static #drawContinueLink(hasProgress) {
    // Earlier releases stored the address of the editor, which the tutorial has replaced.
    const bookmark = CourseProgress.#read(CourseProgress.#BOOKMARK_KEY).replace(/^write\.html/, "tutorial.html");
    const lesson = CourseProgress.#links(".card h3 a").find((link) => link.getAttribute("href") === bookmark.split("#")[0]);
    const isBookmarked = lesson !== undefined || bookmark.startsWith("tutorial.html");
    const hasStarted = isBookmarked || hasProgress;
    const [link] = CourseProgress.#links("#continue");
    link.setAttribute("href", isBookmarked ? bookmark : "tutorial.html");
    link.textContent = lesson ? `Continue with lesson ${lesson.dataset.title}` : `${hasStarted ? "Continue" : "Start"} the tutorial`;
    document.querySelectorAll(".card").forEach((card) => card.classList.toggle("current", card.contains(lesson ?? null)));
  }

  /** @type {(selector: string) => HTMLAnchorElement[]} */
  static #links = (selector) => /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll(selector)]);

  /** @type {(link: HTMLAnchorElement) => string[]} */
  static #challengesOf = (link) => link.dataset.challenges?.split(" ") ?? [];

  /** @param {string} key */
  static #read(key) {
    try {
      return localStorage.getItem(key) ?? "";
    } catch {
      return "";
    }
  }
}

CourseProgress.draw();
// The Back button may restore the page from a cache, and another tab may pass a challenge.
addEventListener("pageshow", CourseProgress.draw);
addEventListener("storage", CourseProgress.draw);
addEventListener("pagehide", CourseProgress.saveBookmark);
document.addEventListener("visibilitychange", CourseProgress.saveBookmark);
