package glomers.bench.engine;

/** The clock that a run follows. */
public enum Clock {
  /** Time advances only when there is no work left. The same plan produces the same run. */
  VIRTUAL,

  /** Wall-clock time. Nodes are processes, and no two runs are identical. */
  REAL
}
