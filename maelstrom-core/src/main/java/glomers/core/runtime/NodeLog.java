package glomers.core.runtime;

import glomers.core.message.ErrorCode;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.wire.Inbound;
import java.util.List;

/** Writes the runtime's explanations to a node's log: why input got no reply, and what failed. */
final class NodeLog {

  private static final String SAMPLE_INIT =
      """
      {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}\
      """;

  private final Platform platform;

  // These fields are empty before init.
  private String self = "";
  private List<String> members = List.of();

  private boolean hasMentionedReleases;

  NodeLog(Platform platform) {
    this.platform = platform;
  }

  void setCluster(Init init) {
    self = init.nodeId();
    members = List.copyOf(init.nodeIds());
  }

  static String describe(Message<?> message) {
    return message.body().getClass().getSimpleName() + " from " + message.src();
  }

  void requestBeforeInit(Message<?> request) {
    platform.log(
        describe(request)
            + " gets no reply until the node has received init, such as "
            + SAMPLE_INIT);
  }

  void tooMuchInputBeforeInit(int limitMib) {
    platform.log(
        "the messages that wait for init have reached their limit of "
            + limitMib
            + " MiB of heap, so further ones are dropped. Send init first");
  }

  void emptyDataOption() {
    platform.log(
        "warning: --data is empty, so this node stores nothing on disk. Name a folder to keep its data across restarts");
  }

  void warnIfNoMsgId(Message<?> request) {
    if (request.msgId().isEmpty()) {
      platform.log(
          describe(request)
              + " gets no reply, because its msg_id is missing or not an integer."
              + " Use an integer, as in \"msg_id\":1");
    }
  }

  void warnIfFromClient(Inbound.Response response) {
    if (Inbound.isClientName(response.src()) && !members.contains(response.src())) {
      platform.log(
          "a message from "
              + response.src()
              + " gets no reply, because in_reply_to marks it as a reply");
    }
  }

  void rejectedLine(Inbound.Rejected line) {
    String sender = line.src();
    String reason = line.error().text();
    if (members.contains(sender)) {
      rejected(new Rejection(line.type(), sender, reason));
    } else {
      platform.log("rejected a line" + (sender.isEmpty() ? "" : " from " + sender) + ": " + reason);
    }
  }

  void rejected(Rejection rejection) {
    unreadable(rejection.sender(), rejection.toLogLine());
  }

  /** Logs that a line was unreadable, and once adds a possible cause if a peer is involved. */
  void unreadable(String party, String problem) {
    platform.log(problem);
    if (members.contains(party) && !party.equals(self) && !hasMentionedReleases) {
      hasMentionedReleases = true;
      platform.log("check that " + party + " runs the same release and step as this node");
    }
  }

  /**
   * Logs an error that no caller receives. A correct node may drop a message under load, or leave
   * the timeout of an answered request running, so those errors get no stack trace.
   */
  void unsentError(String work, RequestFailed e) {
    String heading = "no caller receives the error of " + work;
    if (e.toReply().is(ErrorCode.TEMPORARILY_UNAVAILABLE) || e.toReply().is(ErrorCode.TIMEOUT)) {
      platform.log(heading + ": " + RequestFailed.describe(e));
    } else {
      stackTrace(heading, e);
    }
  }

  /** Logs an exception that shows a bug in the node. */
  void bug(String work, RuntimeException e) {
    stackTrace("failed on " + work, e);
  }

  /** Logs that a message loses a field, with the line that sends the message. */
  void lostData(String loss) {
    stackTrace("lost data in a message", new IllegalArgumentException(loss));
  }

  private void stackTrace(String heading, RuntimeException e) {
    StringBuilder text = new StringBuilder(heading + ": " + e);
    for (StackTraceElement frame : e.getStackTrace()) {
      text.append("\n    at ").append(frame);
    }
    platform.log(text.toString());
  }
}
