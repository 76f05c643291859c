package glomers.core.runtime;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message from a node or a service that its receiver could not read. The receiver logs it as
 * {@code @rejected SUBJECT from SENDER: REASON}, and the bench marks the message in its trace.
 *
 * @param subject the message's type, or the result of {@link #replyTo}
 */
public record Rejection(String subject, String sender, String reason) {
  private static final String MARKER = "@rejected ";
  private static final Pattern LINE = Pattern.compile(MARKER + "(.*?) from (\\S+): (.*)");

  /** Returns the subject that identifies the reply to a request. */
  public static String replyTo(String msgId) {
    return "the reply to " + msgId;
  }

  /** Returns the rejection that a log line reports, if it reports one. */
  public static Optional<Rejection> parse(String logLine) {
    Matcher match = LINE.matcher(logLine);
    return match.lookingAt()
        ? Optional.of(new Rejection(match.group(1), match.group(2), match.group(3)))
        : Optional.empty();
  }

  String toLogLine() {
    return MARKER + subject + " from " + sender + ": " + reason;
  }
}
