package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.network.TracedMessage;
import glomers.bench.plan.DecisionName;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A way in which a planned run deviates from a calm one: a fault, or a decision that does not have
 * its default value.
 *
 * @param decision the decision; empty for a fault or a dropped or duplicated message
 * @param text a description of the decision
 * @param events the affected events; empty if the record has no event for the decision
 */
record Disturbance(Optional<DecisionName> decision, String text, List<Event> events) {

  /** The decisions that need no description, because they show in the record or refine another. */
  private static final Set<Kind> IMPLIED =
      Set.of(
          Kind.LOSS,
          Kind.COPY,
          Kind.TORN,
          Kind.PREEMPTION_STEPS,
          Kind.SCHEDULER_VERSION,
          Kind.STAGGER);

  /** Returns the disturbances of a run, whose record must include its plan. */
  static List<Disturbance> in(RecordQueries run) {
    List<Disturbance> all = new ArrayList<>();
    Map<String, List<Message>> bySubject = new HashMap<>();
    Map<Long, Message> copies = new HashMap<>();
    run.record().faults().forEach(fault -> all.add(recorded(new Event.Fault(fault))));
    for (Message message : run.messages().toList()) {
      TracedMessage traced = message.traced();
      if (traced.isCopy()) {
        copies.put(traced.id(), message);
      } else {
        bySubject.computeIfAbsent(traced.link(), _ -> new ArrayList<>()).add(message);
      }
      if (traced.isCopy() || traced.fate().isMissed()) {
        all.add(recorded(message.event()));
      }
    }
    for (KvAccess access : run.kvAccesses()) {
      bySubject
          .computeIfAbsent(access.request().dest(), _ -> new ArrayList<>())
          .add(access.request());
    }
    run.record()
        .plan()
        .orElseThrow()
        .decisions()
        .forEach((name, value) -> {
          if (!IMPLIED.contains(name.kind())) {
            Optional<Message> message =
                bySubject.getOrDefault(name.subject(), List.of()).stream()
                    .skip(name.number())
                    .findFirst()
                    .map(one -> name.copy() == 0 ? one : copies.get(one.traced().id()));
            all.add(decided(name, value, message));
          }
        });
    return all;
  }

  private static Disturbance recorded(Event event) {
    return new Disturbance(Optional.empty(), "", List.of(event));
  }

  private static Disturbance decided(DecisionName name, long value, Optional<Message> message) {
    String time = value >= 1e9 ? Seconds.of(value) : format("%.2f ms", value / 1e6);
    // A node's decisions have names such as "n0/1 at main.go:12", with its incarnation.
    String subject = name.subject().replaceFirst("[/ ].*", "");
    String location = name.subject().replaceFirst("^\\S*", "");
    String effect =
        switch (name.kind()) {
          case HOLD -> "delayed by " + time;
          case LATENCY -> "in transit for " + time;
          case HANDLING -> "queued for " + time;
          case REACTION -> "handled " + time + " after it arrived";
          case LAG -> "allowed to see an older state"; // an update sees the latest state anyway
          case REPLICAS -> "served by a randomly chosen replica";
          case LATENESS -> format("a timer of %s fired %s late", subject, time);
          case START ->
              format(
                  "%s received %s %s late",
                  name.subject(), name.number() == 0 ? "init" : "topology", time);
          case PAUSE -> format("a client waited %s between its final polls", time);
          case SETUP -> subject + " received only init after its restart";
          case SYNC -> format("a disk sync of %s took %s", subject, time);
          case UNSYNCED -> format("%s lost %s", subject, count(value, "unsynced record"));
          case THREAD_ORDER -> format("the threads of %s ran in a random order", subject);
          case PREEMPTION ->
              format("a thread of %s was preempted%s for %s", subject, location, time);
          case LOSS, COPY, TORN, PREEMPTION_STEPS, SCHEDULER_VERSION, STAGGER ->
              throw new IllegalArgumentException(name + " has no description");
        };
    // The decisions about the setup name their clients differently, so their messages are unknown.
    String text =
        message
            .map(one -> one.asSent() + ", and it was " + effect)
            .orElse(name.subject().contains(">") ? "a message of the setup was " + effect : effect);
    return new Disturbance(
        Optional.of(name), text, message.stream().map(one -> one.event(effect)).toList());
  }
}
