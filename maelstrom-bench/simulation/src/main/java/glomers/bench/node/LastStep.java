package glomers.bench.node;

/**
 * What the bench knows about the step in which a simulated node crashed or was stopped.
 *
 * @param isHang whether the step used up its limit of real time, as it would in every replay
 * @param lastInputNanos when the program was last given a message, on the loop's clock. It has not
 *     seen the messages that arrived later
 * @param wasTimerDue whether this step had both that message and a due timer
 */
public record LastStep(boolean isHang, long lastInputNanos, boolean wasTimerDue) {}
