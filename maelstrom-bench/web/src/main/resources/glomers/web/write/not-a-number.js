"use strict";

/* exported findNotANumber */

/**
 * Returns the name of a property, at any depth, whose value is NaN. It calls no getter, so the program cannot notice the search.
 * Like the parts of modules.js, this function is copied into a worker as text.
 * @param {unknown} root
 * @returns {string | undefined}
 */
function findNotANumber(root) {
  const values = new Set([root]);
  for (const parent of values) {
    for (const key of typeof parent === "object" && parent !== null ? Object.keys(parent) : []) {
      const value = Object.getOwnPropertyDescriptor(parent, key)?.value;
      if (Number.isNaN(value)) {
        return key;
      }
      values.add(value);
    }
  }
  return undefined;
}
