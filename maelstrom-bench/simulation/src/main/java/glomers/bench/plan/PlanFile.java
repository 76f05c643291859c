package glomers.bench.plan;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import glomers.bench.client.Invocation;
import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.SchedulerVersion;
import glomers.bench.file.UserText;
import glomers.bench.history.Deaths;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.nemesis.NodeFault;
import glomers.bench.nemesis.NodeFaults;
import glomers.bench.network.Packet;
import glomers.bench.network.Partition;
import glomers.bench.network.Services;
import glomers.bench.options.StoredOptions;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Workload;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes plans as editable JSON, with one event per line. Errors report their location.
 */
public final class PlanFile {

  private static final int VERSION = 3;

  /** Rejects strings in place of numbers, to catch errors in plans that are edited by hand. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          .changeDefaultPropertyInclusion(
              all -> all.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .build();

  private record Content(
      Integer version,
      Optional<Clock> clock,
      JsonNode options,
      List<String> arguments,
      Map<Integer, String> nodesByClient,
      Seconds endSeconds,
      Boolean hasFinalPhase,
      Optional<Boolean> hasRecoveryProbes,
      List<Invoked> operations,
      List<Fault> faults,
      Collection<Decided> decisions) {}

  private record Invoked(Seconds atSeconds, Integer client, String ask, Optional<JsonNode> with) {}

  /**
   * A fault in a plan file. A partition lists its blocked links, and any other fault lists its
   * nodes. Some faults also have a label or parameters.
   */
  private record Fault(
      NemesisKind fault,
      Seconds fromSeconds,
      Seconds untilSeconds,
      Optional<String> called,
      Optional<Map<String, ? extends Collection<String>>> unheard,
      Optional<List<String>> nodes,
      @JsonAnySetter @JsonAnyGetter Map<String, JsonNode> parameters) {}

  /** All decisions about one message, timer or request. */
  private record Decided(
      String about,
      Long number,
      Optional<Boolean> isCopy,
      @JsonAnySetter @JsonAnyGetter Map<String, JsonNode> values) {}

  private record Seconds(long nanos) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Seconds of(BigDecimal seconds) {
      return new Seconds(exactly(seconds, 9));
    }

    @JsonValue
    BigDecimal toDecimal() {
      return decimal(nanos, 9);
    }
  }

  /** The kinds of decision that are Boolean. */
  private static final Set<Kind> TRUTHS = EnumSet.of(Kind.LOSS, Kind.COPY, Kind.SETUP);

  private PlanFile() {}

  /** Converts nanoseconds to a larger unit. */
  private static BigDecimal decimal(long nanos, int digits) {
    BigDecimal exact = BigDecimal.valueOf(nanos, digits).stripTrailingZeros();
    return exact.scale() < 0 ? exact.setScale(0) : exact;
  }

  /**
   * Converts a number to a smaller unit.
   *
   * @throws ArithmeticException if the result is not a non-negative 64-bit integer
   */
  private static long exactly(BigDecimal number, int digits) {
    long exact = number.movePointRight(digits).longValueExact();
    if (exact < 0) {
      throw new ArithmeticException("negative");
    }
    return exact;
  }

  // --------------------------------------------------------------------------------------- writing

  public static String write(Plan plan) {
    Content content =
        new Content(
            VERSION,
            Optional.of(plan.clock()),
            Json.tree(plan.options()),
            plan.arguments(),
            plan.clients(),
            new Seconds(plan.endNanos()),
            plan.hasFinalPhase(),
            Optional.of(false).filter(_ -> plan.ending() == Plan.Ending.FINAL_READS),
            plan.operations().stream().map(PlanFile::invoked).toList(),
            plan.faults().stream().map(PlanFile::fault).toList(),
            decided(plan.decisions()));
    StringJoiner members = new StringJoiner(",\n", "{\n", "\n}\n");
    MAPPER
        .<JsonNode>valueToTree(content)
        .forEachEntry((key, value) -> members.add("  \"" + key + "\": " + text(value)));
    return members.toString();
  }

  /** Formats a value. Lists of events get one line per element. */
  private static String text(JsonNode value) {
    return value.isArray() && value.path(0).isObject()
        ? value
            .valueStream()
            .map(Json::line)
            .collect(Collectors.joining(",\n    ", "[\n    ", "\n  ]"))
        : Json.line(value);
  }

  private static Invoked invoked(PlannedOperation operation) {
    Invocation invocation = operation.invocation();
    Optional<JsonNode> with = Optional.of(invocation.input()).filter(input -> !input.isNull());
    Seconds at = new Seconds(operation.atNanos());
    return new Invoked(at, operation.client(), invocation.function(), with);
  }

  private static Fault fault(FaultSpan fault) {
    Optional<FaultSpan> cut = Optional.of(fault).filter(one -> one.partition().cutsAnything());
    Map<String, JsonNode> parameters = new TreeMap<>();
    fault
        .parameters()
        .forEach((name, value) ->
            parameters.put(
                name,
                value == Math.rint(value) ? Json.number(value.longValue()) : Json.tree(value)));
    boolean isNamed = cut.isPresent() || !fault.label().isEmpty();
    return new Fault(
        fault.kind(),
        new Seconds(fault.startNanos()),
        new Seconds(fault.stopNanos()),
        isNamed ? Optional.of(fault.label()) : Optional.empty(),
        cut.map(one -> one.partition().unheard()),
        cut.isPresent() ? Optional.empty() : Optional.of(fault.nodes()),
        parameters);
  }

  private static Collection<Decided> decided(SortedMap<DecisionName, Long> decisions) {
    Map<List<Object>, Decided> lines = new LinkedHashMap<>();
    decisions.forEach((name, value) -> {
      Kind kind = name.kind();
      Optional<Boolean> isCopy = name.copy() == 0 ? Optional.empty() : Optional.of(true);
      Decided line =
          lines.computeIfAbsent(
              List.of(name.subject(), name.number(), isCopy),
              _ -> new Decided(name.subject(), name.number(), isCopy, new LinkedHashMap<>()));
      JsonNode written =
          TRUTHS.contains(kind)
              ? Json.tree(value != 0)
              : Json.decimal(decimal(value, digits(kind)));
      line.values().put(kind.key, written);
    });
    return lines.values();
  }

  /**
   * Returns the number of decimal places between a decision's internal unit and its unit in the
   * file: 6 for times, otherwise 0.
   */
  private static int digits(Kind kind) {
    return kind.key.endsWith("Millis") ? 6 : 0;
  }

  // --------------------------------------------------------------------------------------- reading

  /**
   * Reads a plan.
   *
   * @throws PlanFormatException if the text is not a valid plan
   */
  public static Plan read(String text) {
    return read(text, _ -> {});
  }

  /**
   * Reads a plan that the user may have edited.
   *
   * @param warnings receives each field that is probably mistyped. Earlier releases replay such
   *     plans, so these are not errors
   * @throws PlanFormatException if the file is not a valid plan
   */
  public static Plan read(Path file, Consumer<String> warnings) throws IOException {
    return read(String.join("\n", UserText.lines(file)), warnings);
  }

  static Plan read(String text, Consumer<String> warnings) {
    require(!text.isBlank(), "it is empty");
    JsonNode json;
    try {
      json = Json.parse(text);
    } catch (JacksonException e) {
      String place = e.getLocation() == null ? "the plan" : "line " + e.getLocation().getLineNr();
      throw new PlanFormatException(place + ": " + Json.flaw(e));
    }
    require(!json.isNull(), "it is empty");
    requireElements(json);
    requireKnownKeys(json);
    try {
      Plan plan = plan(MAPPER.treeToValue(json, Content.class));
      PlanWarnings.in(json, plan.options()).forEach(warnings);
      return plan;
    } catch (JacksonException e) {
      throw new PlanFormatException(Json.flaw(e, json));
    }
  }

  /** Rejects unknown keys. The mapper would report a mistyped key only as a missing one. */
  private static void requireKnownKeys(JsonNode json) {
    requireKeys("", json, keys(Content.class, Stream.empty()));
    Stream<String> parameters =
        NodeFaults.kinds().stream()
            .flatMap(kind -> NodeFaults.of(kind).defaultParameters().keySet().stream());
    Map<String, List<String>> keysByList = new LinkedHashMap<>();
    keysByList.put("operations", keys(Invoked.class, Stream.empty()));
    keysByList.put("faults", keys(Fault.class, parameters));
    keysByList.put("decisions", keys(Decided.class, Stream.of(Kind.values()).map(one -> one.key)));
    keysByList.forEach((list, known) -> {
      for (int index = 0; index < json.path(list).size(); index++) {
        requireKeys(list + "[" + index + "].", json.path(list).path(index), known);
      }
    });
  }

  /** Returns the keys of a record. A map that collects further keys has no key of its own. */
  private static List<String> keys(Class<? extends Record> type, Stream<String> further) {
    Stream<String> own =
        Stream.of(type.getRecordComponents())
            .filter(one -> !one.getAccessor().isAnnotationPresent(JsonAnyGetter.class))
            .map(RecordComponent::getName);
    return Stream.concat(own, further).toList();
  }

  private static void requireKeys(String place, JsonNode object, Collection<String> known) {
    for (String key : object.propertyNames()) {
      require(
          known.contains(key),
          "%s: unknown key '%s'; known: %s",
          place + key,
          key,
          String.join(", ", known));
    }
  }

  /** Rejects nulls in lists and maps, which the mapper would let through. */
  private static void requireElements(JsonNode json) {
    for (String key : List.of("arguments", "nodesByClient", "operations", "faults", "decisions")) {
      requireNoNulls(key, json.path(key));
    }
    for (int index = 0; index < json.path("faults").size(); index++) {
      JsonNode fault = json.path("faults").path(index);
      String place = "faults[" + index + "].";
      requireNoNulls(place + "nodes", fault.path("nodes"));
      requireNoNulls(place + "unheard", fault.path("unheard"));
      fault
          .path("unheard")
          .forEachEntry((node, senders) -> requireNoNulls(place + "unheard." + node, senders));
    }
  }

  private static void requireNoNulls(String place, JsonNode listOrMap) {
    for (int index = 0; index < listOrMap.size(); index++) {
      require(!listOrMap.path(index).isNull(), "%s[%s] must not be null", place, index);
    }
    listOrMap.forEachEntry(
        (key, value) -> require(!value.isNull(), "%s.%s must not be null", place, key));
  }

  private static Plan plan(Content content) {
    require(
        content.version() >= 1 && content.version() <= VERSION,
        "version: only versions 1 to %s are supported",
        VERSION);
    TestOptions options = options(content.options());
    requireNodes("nodesByClient", options, content.nodesByClient().values());
    List<PlannedOperation> operations = new ArrayList<>();
    for (Invoked invoked : content.operations()) {
      int client = invoked.client();
      require(
          content.nodesByClient().containsKey(client),
          "operations[%s].client: there is no client %s in nodesByClient",
          operations.size(),
          client);
      Invocation invocation = new Invocation(invoked.ask(), invoked.with().orElse(Json.nothing()));
      operations.add(new PlannedOperation(invoked.atSeconds().nanos(), client, invocation));
    }
    operations.sort(Comparator.comparingLong(PlannedOperation::atNanos)); // the sort is stable
    SortedMap<DecisionName, Long> decisions = new TreeMap<>();
    List<String> arguments = content.arguments();
    if (content.version() == 1) {
      arguments = StoredOptions.withCurrentStep(options.workload(), arguments);
      decisions.put(Plan.SCHEDULER, SchedulerVersion.FIRST);
    }
    if (content.version() <= 2 && content.clock().orElse(Clock.VIRTUAL) == Clock.VIRTUAL) {
      decisions.put(new DecisionName(Kind.STAGGER, Decisions.ALL_NODES, 0, 0), 0L);
    }
    int line = 0;
    for (Decided decided : content.decisions()) {
      read(decided, "decisions[" + line++ + "].", decisions);
    }
    return new Plan(
        content.clock().orElse(Clock.VIRTUAL), // older plans were always simulated
        options,
        arguments,
        content.nodesByClient(),
        operations,
        faults(content.faults(), options),
        decisions,
        content.endSeconds().nanos(),
        ending(content));
  }

  private static Plan.Ending ending(Content content) {
    if (!content.hasFinalPhase()) {
      return Plan.Ending.MAIN_PHASE;
    }
    return content.hasRecoveryProbes().orElse(true) ? Plan.Ending.PROBES : Plan.Ending.FINAL_READS;
  }

  /** Reads and validates the test options. */
  private static TestOptions options(JsonNode json) {
    try {
      StoredOptions.upgrade(json);
      TestOptions options = Json.convert(json, TestOptions.class);
      requireFreeNames(options.nodes());
      requireWithin("load.recoverySeconds", options.load().recoverySeconds(), 1e6);
      requireWithin("data.valueBytes", options.data().valueBytes(), Integer.MAX_VALUE);
      requireWithin("demands.okFraction", options.demands().okFraction().orElse(0), 1);
      String name = options.workload();
      require(Workloads.names().contains(name), "unknown workload '%s'", name);
      Workload workload = Workloads.create(options);
      workload.setupCalls();
      workload.checker(Deaths.NONE);
      return options;
    } catch (JacksonException e) {
      throw new PlanFormatException("options: " + Json.flaw(e, json));
    } catch (RuntimeException e) {
      throw new PlanFormatException("options: invalid value: " + e.getMessage());
    }
  }

  private static void requireFreeNames(List<String> nodes) {
    require(Set.copyOf(nodes).size() == nodes.size(), "two nodes have the same name");
    for (String node : nodes) {
      require(
          !Packet.isClient(node) && !Services.NAMES.contains(node),
          "the node name '%s' is reserved for a client or a service",
          node);
    }
  }

  private static void requireWithin(String name, double number, double limit) {
    require(number >= 0 && number <= limit, "%s must not be %s", name, number);
  }

  private static List<FaultSpan> faults(List<Fault> faults, TestOptions options) {
    List<FaultSpan> spans = new ArrayList<>();
    Map<List<Object>, Long> latestStops = new HashMap<>();
    for (Fault fault : faults) {
      String place = "faults[" + spans.size() + "]";
      NemesisKind kind = fault.fault();
      long start = fault.fromSeconds().nanos();
      long stop = fault.untilSeconds().nanos();
      require(
          options.adversity().nemeses().stream().anyMatch(one -> one.scheduled() == kind),
          "%s.fault: options.adversity.nemeses does not include %s",
          place,
          kind);
      require(start <= stop, "%s.untilSeconds: the fault ends before it begins", place);
      List<String> victims = fault.nodes().orElse(List.of());
      // Several nodes may be down for overlapping periods, but partitions must not overlap.
      for (String victim : victims.isEmpty() ? List.of("") : victims) {
        Long latestStop = latestStops.put(List.of(kind, victim), stop);
        require(
            latestStop == null || start > latestStop,
            "%s.fromSeconds: the fault overlaps the previous fault of its kind",
            place);
      }
      Map<String, Set<String>> unheard = new LinkedHashMap<>();
      Map<String, ? extends Collection<String>> cut = fault.unheard().orElse(Map.of());
      cut.forEach((receiver, senders) -> unheard.put(receiver, new LinkedHashSet<>(senders)));
      requireNodes(place, options, victims);
      requireNodes(place, options, unheard.keySet());
      unheard.values().forEach(senders -> requireNodes(place, options, senders));
      String label = fault.called().orElse("");
      spans.add(
          new FaultSpan(
              kind, start, stop, victims, new Partition(unheard), label, parameters(fault, place)));
    }
    spans.sort(Comparator.comparingLong(FaultSpan::startNanos));
    return spans;
  }

  private static Map<String, Double> parameters(Fault fault, String place) {
    Optional<NodeFault> definition =
        Optional.of(fault.fault()).filter(NodeFaults.kinds()::contains).map(NodeFaults::of);
    Map<String, Double> parameters =
        new TreeMap<>(definition.map(NodeFault::defaultParameters).orElse(Map.of()));
    fault
        .parameters()
        .forEach((key, value) -> {
          require(parameters.containsKey(key), "%s.%s: unknown key '%s'", place, key, key);
          require(value.isNumber(), "%s.%s must not be %s", place, key, value);
          parameters.put(key, value.doubleValue());
        });
    Optional<String> flaw = definition.flatMap(known -> known.flaw(parameters));
    require(flaw.isEmpty(), "%s: %s", place, flaw.orElse(""));
    return parameters;
  }

  private static void read(Decided line, String place, Map<DecisionName, Long> decisions) {
    int copy = line.isCopy().orElse(false) ? 1 : 0;
    for (String key : line.values().keySet()) {
      JsonNode value = line.values().get(key);
      Kind kind =
          Stream.of(Kind.values()).filter(one -> one.key.equals(key)).findFirst().orElseThrow();
      require(value.isNumber() || value.isBoolean(), "%s must not be %s", place + key, value);
      try {
        long decided =
            value.isNumber()
                ? exactly(value.decimalValue(), digits(kind))
                : value.booleanValue() ? 1 : 0;
        decisions.put(new DecisionName(kind, line.about(), line.number(), copy), decided);
      } catch (ArithmeticException e) {
        throw new PlanFormatException(place + key + ": " + value + " is out of range");
      }
    }
  }

  private static void requireNodes(String place, TestOptions options, Collection<String> nodes) {
    String known = String.join(", ", options.nodes());
    for (String node : nodes) {
      require(
          options.nodes().contains(node), "%s: unknown node '%s'; known: %s", place, node, known);
    }
  }

  private static void require(boolean condition, String flaw, Object... parts) {
    if (!condition) {
      throw new PlanFormatException(PlainText.format(flaw, parts));
    }
  }
}
