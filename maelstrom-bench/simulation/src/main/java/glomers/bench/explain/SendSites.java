package glomers.bench.explain;

import static java.util.function.Predicate.not;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.recording.Origins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the line that stands for a message's stack. That is the innermost line outside the
 * author's own helpers for sending, through which messages of every type pass.
 */
public final class SendSites {

  /** Recognizes a helper that a short run has used for only one type of message. */
  private static final Pattern HELPER_NAME =
      Pattern.compile(
          "_*(a?sync_?)?(send|reply|respond|rpc)_?(to|msg|message|reply|response|json)?|<lambda>",
          Pattern.CASE_INSENSITIVE);

  private final Map<Frame, Set<String>> typesByFrame = new HashMap<>();
  private final Map<Frame, Set<Frame>> callersByFrame = new HashMap<>();

  /**
   * The lines that have run for a known input or timer, which those of a shared writer never do.
   */
  private final Set<Frame> inHandlers = new HashSet<>();

  /** The lines that lead to the reply to {@code init}, such as the loop that reads the input. */
  private final Set<Frame> dispatching = new HashSet<>();

  /** The types of the clients' requests. The handler of {@code send} may have a helper's name. */
  private final Set<String> requestTypes = new HashSet<>();

  public SendSites(List<TracedMessage> messages, Origins origins) {
    for (TracedMessage message :
        origins.byMessage().isEmpty() ? List.<TracedMessage>of() : messages) {
      String type = new Message(message).type();
      if (Packet.isClient(message.sender())) {
        requestTypes.add(type);
      }
      Origin origin = origins.of(message.id());
      List<Frame> stack = origin.stack();
      if (origin.input().isPresent() || origin.isAfterTimer()) {
        inHandlers.addAll(stack);
      }
      if (type.equals("init_ok") || type.equals("topology_ok")) {
        stack.forEach(frame -> dispatching.add(frame.withoutFunction()));
      }
      for (int depth = 0; depth < stack.size(); depth++) {
        typesByFrame
            .computeIfAbsent(stack.get(depth).withoutFunction(), _ -> new HashSet<>())
            .add(type);
        callersByFrame
            .computeIfAbsent(stack.get(depth).withoutFunction(), _ -> new HashSet<>())
            .add(stack.get(Math.min(depth + 1, stack.size() - 1)));
      }
    }
  }

  /**
   * Returns the line that sent a message; empty if only a library or a shared writer is on its
   * stack.
   */
  public Optional<Frame> of(Origin origin) {
    List<Frame> callers = new ArrayList<>();
    boolean isInHelper = false;
    for (Frame frame : origin.stack().reversed()) {
      // A function without a name, such as a promise's executor, belongs to the helper that calls
      // it.
      isInHelper = isSurelyHelper(frame) || isInHelper && frame.function().isEmpty();
      if (!isInHelper) {
        callers.addFirst(frame);
      }
    }

    List<Frame> shared =
        callers.stream()
            .filter(frame -> inHandlers.contains(frame) && !hasHelperName(frame))
            .toList();
    return Stream.of(
            callers.stream().filter(this::sendsOneType),
            origin.stack().stream().filter(this::sendsOneType),
            shared.stream()
                .filter(frame -> shared.stream().noneMatch(inner -> isOnlyCaller(frame, inner)))
                .sorted(byNumberOf(typesByFrame).thenComparing(byNumberOf(callersByFrame))))
        .flatMap(some -> some)
        .findFirst();
  }

  /**
   * Returns whether a line is the only caller of another, and so says no more about a message. It
   * may still seem to send fewer types, because a stack loses its outer frames at an {@code await}.
   */
  private boolean isOnlyCaller(Frame outer, Frame inner) {
    return callersByFrame.getOrDefault(inner.withoutFunction(), Set.of()).stream()
        .map(Frame::withoutFunction)
        .filter(not(inner.withoutFunction()::equals))
        .distinct()
        .toList()
        .equals(List.of(outer.withoutFunction()));
  }

  /** Returns the calls that led to a message's line, innermost first, up to the dispatcher. */
  Stream<Frame> callers(Origin origin, Frame site) {
    return origin.stack().stream()
        .dropWhile(not(site::equals))
        // The function around a closure has usually only started it.
        .filter(caller -> !site.function().startsWith(caller.function() + "."))
        .map(Frame::withoutFunction)
        .distinct()
        .skip(1)
        .takeWhile(not(dispatching::contains));
  }

  private static <T> Comparator<Frame> byNumberOf(Map<Frame, Set<T>> sets) {
    return Comparator.comparingInt(
        frame -> sets.getOrDefault(frame.withoutFunction(), Set.of()).size());
  }

  /** Returns whether a line is on the stack of any message. */
  boolean sends(Frame frame) {
    return typesByFrame.containsKey(frame.withoutFunction());
  }

  boolean sendsOneType(Frame frame) {
    return typesByFrame.getOrDefault(frame.withoutFunction(), Set.of()).size() <= 1;
  }

  private boolean isSurelyHelper(Frame frame) {
    return hasHelperName(frame) && !requestTypes.contains(name(frame));
  }

  private static boolean hasHelperName(Frame frame) {
    return HELPER_NAME.matcher(name(frame)).matches();
  }

  private static String name(Frame frame) {
    return frame
        .function()
        .substring(frame.function().lastIndexOf('.') + 1)
        .toLowerCase(Locale.ROOT);
  }
}
