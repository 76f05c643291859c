"use strict";

/* exported ReleasedProgress */

/**
 * Reads the progress that earlier releases recorded. They showed a screen's goal as reached if the reader had passed the challenge
 * of the same number, and had a program for that screen.
 */
class ReleasedProgress {
  /**
   * Returns the goals that an earlier release showed for some passed challenges.
   * @type {(passed: string[], programOf: (id: string) => string) => string[]}
   */
  static goalsOf = (passed, programOf) => passed.filter((id) => programOf(id) !== "");

  /**
   * Returns the stored progress that the tutorial has not converted yet. Only earlier releases write `glomers passed`, and a
   * challenge is converted once it is also in `glomers challenges`.
   * @param {(name: string) => string} read returns the value whose key is `glomers` and a name, or an empty string
   */
  static unconverted(read) {
    const converted = read("challenges").split(" ");
    const passed = read("passed").split(" ").filter((id) => id !== "" && !converted.includes(id));
    return { passed, reached: ReleasedProgress.goalsOf(passed, read) };
  }
}
