"use strict";

/* exported nextMove */

/* Chooses the move that Next makes after the end of a prepared run. */

/** Next advances time this often before it concludes that Raft cannot recover, for example because a restarted node may not vote. */
const MAX_RAFT_WAITS = 6;

/**
 * Returns whether the nodes that are up and connected are a Raft quorum that is still electing a leader, or serving a request.
 * @param {View} view
 */
function isRaftQuorumWorking(view) {
  const connected = view.nodes.filter((name) => RaftDrawing.stateOf(view, name) && !view.cut.includes(name));
  const isServing = view.asked.some((operation) => connected.includes(operation.node) && !isComplete(view, operation));
  const recent = view.choices.slice(1 + view.choices.findLastIndex(({ act }) => ["ASK", "KILL", "CUT"].includes(act)));
  const waitCount = recent.filter(({ act }) => act === "WAIT").length;
  return 2 * connected.length > view.nodes.length && (isServing || !RaftDrawing.hasConnectedLeader(view)) && waitCount < MAX_RAFT_WAITS;
}

/**
 * Returns the move that takes a run toward its end, or nothing if the run has ended.
 * @param {Run} run
 * @returns {Choice | undefined}
 */
function nextMove({ view, kind }) {
  /** @type {(act: string, node?: string, ask?: Invocation | null) => Choice} */
  const move = (act, node = "", ask = null) => ({ act, node, message: null, ask });
  const advance = move(view.flyingCount > 0 ? "ALL" : "WAIT");
  const isBroken = BROKEN.includes(view.verdict.kind);

  if (view.verdict.kind === "crashed") {
    return undefined;
  }
  // A run of lin-kv shows Raft itself, so it continues with heartbeats for as long as the player likes.
  if ((view.program === "lin-kv" && RaftDrawing.describe(view)) || (!isBroken && isRaftQuorumWorking(view))) {
    return advance;
  }
  const up = view.nodes.filter((name) => !view.down.includes(name));
  if (view.asked.length === 0 && up.length > 0) {
    return move("ASK", up.find((name) => !view.cut.includes(name)) ?? up[0], view.asks[0]);
  }
  if (view.flyingCount > 0) {
    return advance;
  }
  if (isBroken || (view.asked.length > 0 && view.nodes.every((name) => kind.holds(view, name).isDone))) {
    return undefined;
  }
  // A second crash restarts a node, and a second partition reconnects it.
  if (view.down.length > 0) {
    return move("KILL", view.down[0]);
  }
  return view.cut.length > 0 ? move("CUT", view.cut[0]) : advance;
}
