package glomers.core.runtime.wire;

/** What a reader requires of a body, apart from JSON that Jackson can bind to the body's type. */
public enum Validation {
  /** Nothing. The body may have been written as another record, or by an earlier program. */
  NONE,

  /** The body needs no coercion, and its records lack no value at any depth. */
  STRICT,

  /** The body needs no coercion, keeps a client's limits, and has each required component. */
  CLIENT
}
