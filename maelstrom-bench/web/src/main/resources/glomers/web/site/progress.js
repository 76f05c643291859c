"use strict";

/* Shows which goals and challenges the reader has completed, and lets the home page continue where the reader stopped. */

class CourseProgress {
  /** The tutorial's workspace writes this key: the numbers of the passed challenges, separated by spaces. */
  static #PASSED_KEY = "glomers passed";
  /** The IDs of the screens whose goals are reached, in the same format. */
  static #REACHED_KEY = "glomers reached";
  /** The address of the lesson section or screen that the reader saw last, relative to the home page. */
  static #BOOKMARK_KEY = "glomers-bookmark";

  /** Marks the links to passed challenges and lessons, and updates the home page. */
  static draw() {
    const passed = CourseProgress.#read(CourseProgress.#PASSED_KEY).split(" ");
    for (const link of CourseProgress.#links("a[data-challenges]")) {
      const isPassed = CourseProgress.#challengesOf(link).every((number) => passed.includes(number));
      link.classList.toggle("passed", isPassed);
      link.querySelector(".unseen")?.remove();
      if (isPassed) {
        link.append(Object.assign(document.createElement("span"), { className: "unseen", textContent: ", passed" }));
      }
    }
    if (document.body.matches(".first")) {
      CourseProgress.#drawTotal();
      CourseProgress.#drawContinueLink();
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

  static #drawTotal() {
    const [count, total] = [".part.passed", ".part"].map((selector) => CourseProgress.#links(selector).length);
    const bar = /** @type {HTMLProgressElement} */ (document.querySelector("#total progress"));
    const screens = byId("total").dataset.screens?.split(" ") ?? [];
    const reached = screens.filter(CourseProgress.#isReached).length;
    Object.assign(bar, { max: screens.length, value: reached });
    document.querySelector("#total span")?.replaceChildren(`${reached} of ${screens.length} goals reached, ${count} of ${total} challenges passed`);
  }

  /**
   * Returns whether a screen's goal is reached, by the rule of the tutorial's `isReached`.
   * @param {string} id
   */
  static #isReached(id) {
    const [reached, passed] = [CourseProgress.#REACHED_KEY, CourseProgress.#PASSED_KEY].map((key) => CourseProgress.#read(key).split(" "));
    return reached.includes(id) || (passed.includes(id) && CourseProgress.#read(`glomers ${id}`) !== "");
  }

  /** Points the home page's main link to the lesson or the screen that the reader saw last. */
  static #drawContinueLink() {
    // Earlier releases stored the address of the editor, which the tutorial has replaced.
    const bookmark = CourseProgress.#read(CourseProgress.#BOOKMARK_KEY).replace(/^write\.html/, "tutorial.html");
    const lesson = CourseProgress.#links(".card h3 a").find((link) => link.getAttribute("href") === bookmark.split("#")[0]);
    const isBookmarked = lesson !== undefined || bookmark.startsWith("tutorial.html");
    const hasStarted = isBookmarked || [CourseProgress.#PASSED_KEY, CourseProgress.#REACHED_KEY].some(CourseProgress.#read);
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
