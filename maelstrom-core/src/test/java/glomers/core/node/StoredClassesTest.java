package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.core.json.HiddenFields;
import glomers.core.message.EchoVerbs;
import glomers.core.message.KeyValueVerbs.ReadOk;
import glomers.core.message.KeyValueVerbs.Write;
import glomers.core.message.PeerMessage;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.testing.NodeDriver;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the journal, the archive and a store lose no field of a value without saying so. */
final class StoredClassesTest {

  static final class FinalList {
    private final List<Long> deltas = new ArrayList<>();

    public List<Long> getDeltas() {
      return deltas;
    }
  }

  record Slot(String node, int incarnation) {}

  static final class PlainSum {
    long total = 5;
  }

  static final class PartlyHidden {
    public String name = "";
    long total;
  }

  static final class CachedSum {
    public List<Long> deltas = List.of();
    private Long sum;

    long sum() {
      sum = sum == null ? deltas.stream().mapToLong(delta -> delta).sum() : sum;
      return sum;
    }
  }

  @JsonTypeName("list")
  record OfFinalList(FinalList value) implements PeerMessage {}

  @JsonTypeName("keys")
  record OfRecordKeys(Map<Slot, Long> value) implements PeerMessage {}

  @JsonTypeName("plain")
  record OfPlainSums(List<PlainSum> value) implements PeerMessage {}

  @JsonTypeName("partly")
  record OfPartlyHidden(PartlyHidden value) implements PeerMessage {}

  @JsonTypeName("cached")
  record OfCachedSum(CachedSum value) implements PeerMessage {}

  enum Place {
    JOURNAL,
    ARCHIVE,
    STORE
  }

  private static final OfRecordKeys RECORD_KEYS = new OfRecordKeys(Map.of(new Slot("n0", 1), 5L));

  private final NodeDriver node =
      new NodeDriver(
          NodeProgram.of(
              EchoVerbs.Request.class,
              PeerMessage.class,
              (_, options) -> {
                assertThat(options.hasDisk()).isTrue(); // an option that is never read is refused
                return _ -> {};
              }),
          "n0",
          /* nodes= */ 1,
          Journal.OPTION,
          "data");

  @ParameterizedTest
  @EnumSource
  void a_final_field_with_a_getter_is_read_back(Place place) {
    var list = new FinalList();
    list.getDeltas().add(5L);

    OfFinalList read = roundTrip(place, OfFinalList.class, List.of(new OfFinalList(list)));

    assertThat(read.value().getDeltas()).containsExactly(5L);
    assertThat(node.logLines()).isEmpty();
  }

  /** Has derived fields that JSON cannot restore, and two fields that the constructor ignores. */
  static final class Derived {
    private final Map<String, Long> nodes;
    public final NavigableSet<Long> descending = new TreeSet<>(Comparator.reverseOrder());
    public final Map<Slot, Long> index = new HashMap<>();
    public final Map<String, Long> view;
    public final List<String> log = new ArrayList<>(List.of("start"));
    public final List<BigDecimal> amounts = new ArrayList<>();

    @JsonCreator
    Derived(@JsonProperty("sums") Map<String, Long> sums) {
      nodes = sums;
      descending.addAll(sums.values());
      sums.forEach((name, sum) -> index.put(new Slot(name, 1), sum));
      view = Collections.unmodifiableMap(nodes);
    }

    public Map<String, Long> getSums() {
      return nodes;
    }

    public Set<String> getNodes() {
      return nodes.keySet();
    }
  }

  @JsonTypeName("derived")
  record OfDerived(List<Derived> values) implements PeerMessage {}

  @ParameterizedTest
  @EnumSource
  void a_final_field_that_the_constructor_rebuilds_keeps_its_value(Place place) {
    var stored = new Derived(new HashMap<>(Map.of("n0", 1L, "n1", 5L)));
    stored.log.add("next");
    stored.amounts.add(new BigDecimal("0.12345678901234567890123"));
    var both = new OfDerived(List.of(new Derived(Map.of()), stored));

    Derived read = roundTrip(place, OfDerived.class, List.of(both)).values().getLast();

    assertThat(read.descending).containsExactly(5L, 1L);
    assertThat(read.index).isEqualTo(stored.index);
    assertThat(read.log).containsExactly("start", "next");
    assertThat(read.amounts).isEqualTo(stored.amounts);
    read.getSums().put("n2", 7L);
    assertThat(read.view).containsOnlyKeys("n0", "n1", "n2");
    assertThat(node.logLines()).isEmpty();
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  sealed interface Change {}

  record Increment(long delta) implements Change {}

  /** Has derived fields whose JSON depends on an order of insertion, and on the declared type. */
  static final class History {
    public final List<Change> changes;
    public final Map<Change, Boolean> index = new LinkedHashMap<>();
    public final Set<Change> sorted = new TreeSet<>(Comparator.comparing(Change::toString));

    @JsonCreator
    History(@JsonProperty("changes") List<Change> changes) {
      this.changes = changes;
      changes.forEach(change -> index.put(change, true));
      sorted.addAll(changes);
    }
  }

  @JsonTypeName("history")
  record OfHistory(History value) implements PeerMessage {}

  @ParameterizedTest
  @EnumSource
  void a_rebuilt_field_may_have_its_keys_in_another_order_and_polymorphic_elements(Place place) {
    var stored = new History(List.of(new Increment(1), new Increment(2)));
    stored.index.put(new Increment(1), stored.index.remove(new Increment(1)));

    History read = roundTrip(place, OfHistory.class, List.of(new OfHistory(stored))).value();

    assertThat(read.index).isEqualTo(stored.index);
    assertThat(read.sorted).isInstanceOf(TreeSet.class).hasSize(2);
  }

  interface Quorum {}

  record Majority(int of) implements Quorum {}

  static final class Position {
    public int index;
  }

  /** Has derived fields whose JSON depends on their classes. */
  static final class Config {
    public final int nodes;
    public final Quorum quorum;
    public final Set<Count> counts = new TreeSet<>(Comparator.comparing(Count::count));

    @JsonCreator
    Config(@JsonProperty("nodes") int nodes) {
      this.nodes = nodes;
      quorum = new Majority(nodes);
      counts.add(new Count(nodes));
    }
  }

  static final class Unwrapping {
    private final Position position = new Position();

    @JsonUnwrapped
    public Position getPosition() {
      return position;
    }
  }

  @JsonTypeName("config")
  record OfConfig(Config config, Unwrapping unwrapping) implements PeerMessage {}

  @ParameterizedTest
  @EnumSource
  void a_final_field_may_have_an_interface_as_its_type_or_hold_messages_or_be_unwrapped(
      Place place) {
    var stored = new OfConfig(new Config(3), new Unwrapping());
    stored.unwrapping().getPosition().index = 5;

    OfConfig read = roundTrip(place, OfConfig.class, List.of(stored));

    assertThat(read.config().quorum).isEqualTo(new Majority(3));
    assertThat(read.config().counts).isInstanceOf(TreeSet.class).containsExactly(new Count(3));
    assertThat(read.unwrapping().getPosition().index).isEqualTo(5);
  }

  static final class CopyingGetter {
    private final List<Long> deltas;

    CopyingGetter() {
      deltas = null;
    }

    CopyingGetter(long delta) {
      deltas = List.of(delta);
    }

    public List<Long> getDeltas() {
      return List.copyOf(deltas);
    }
  }

  @JsonTypeName("copying")
  record OfCopyingGetter(CopyingGetter value) implements PeerMessage {}

  @ParameterizedTest
  @EnumSource
  void a_final_field_is_read_although_its_getter_fails_until_then(Place place) {
    var stored = new OfCopyingGetter(new CopyingGetter(5));

    OfCopyingGetter read = roundTrip(place, OfCopyingGetter.class, List.of(stored));

    assertThat(read.value().getDeltas()).containsExactly(5L);
  }

  static final class FinalRecordKeys {
    public final Map<Slot, Long> sums = new HashMap<>(RECORD_KEYS.value());
  }

  @JsonTypeName("final_keys")
  record OfFinalRecordKeys(FinalRecordKeys value) implements PeerMessage {}

  @ParameterizedTest
  @EnumSource(names = {"JOURNAL", "ARCHIVE"})
  void a_final_map_with_records_as_keys_is_refused_unless_it_is_rebuilt(Place place) {
    var keys = new OfFinalRecordKeys(new FinalRecordKeys());
    keys.value().sums.put(new Slot("n1", 1), 2L);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> roundTrip(place, OfFinalRecordKeys.class, List.of(keys)))
        .withMessageContainingAll("cannot store this OfFinalRecordKeys", "Slot");
  }

  @ParameterizedTest
  @EnumSource(names = {"JOURNAL", "ARCHIVE"})
  void a_map_with_records_as_keys_is_refused(Place place) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> roundTrip(place, OfRecordKeys.class, List.of(RECORD_KEYS)))
        .withMessageContainingAll("cannot store this OfRecordKeys", "Slot");
    assertThat(node.disk().journalBytes()).isZero();
    assertThat(node.disk().archive().blockBefore(Long.MAX_VALUE)).isEmpty();
  }

  @Test
  void a_store_refuses_a_map_with_records_as_keys_when_it_reads_the_map() {
    assertThatRuntimeException()
        .isThrownBy(() -> roundTrip(Place.STORE, OfRecordKeys.class, List.of(RECORD_KEYS)))
        .withMessageContainingAll("cannot read the key 'key'", "Slot");
  }

  @ParameterizedTest
  @EnumSource
  void a_class_with_only_hidden_fields_is_refused(Place place) {
    var sums = new OfPlainSums(List.of(new PlainSum()));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> roundTrip(place, OfPlainSums.class, List.of(sums)))
        .withMessageContainingAll("cannot store this", "PlainSum would arrive without 'total'");
    assertThat(node.takeSent()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void the_loss_of_some_fields_is_logged_once_without_a_stack_trace(Place place) {
    var harmless = new OfPartlyHidden(new PartlyHidden());
    OfPartlyHidden lossy = partlyHidden("sum");

    OfPartlyHidden read = roundTrip(place, OfPartlyHidden.class, List.of(harmless, lossy, lossy));

    assertThat(read.value().name).isEqualTo("sum");
    assertThat(node.logLines())
        .singleElement()
        .asString()
        .startsWith("warning: lost data in ")
        .hasLineCount(1)
        .contains(
            "PartlyHidden would arrive without 'total'",
            "transient only for a field that is derived");
  }

  @ParameterizedTest
  @EnumSource
  void a_class_with_a_lazily_cached_field_can_be_stored(Place place) {
    var cached = new CachedSum();
    cached.deltas = List.of(2L, 3L);
    assertThat(cached.sum()).isEqualTo(5);

    OfCachedSum read = roundTrip(place, OfCachedSum.class, List.of(new OfCachedSum(cached)));

    assertThat(read.value().sum()).isEqualTo(5);
  }

  @ParameterizedTest
  @EnumSource
  void a_large_value_is_stored_without_making_a_copy_to_check_it(Place place) {
    String name = "x".repeat(HiddenFields.MAX_STORED_BYTES);

    OfPartlyHidden read = roundTrip(place, OfPartlyHidden.class, List.of(partlyHidden(name)));

    assertThat(read.value().name).isEqualTo(name);
    assertThat(node.logLines()).isEmpty();
  }

  /** Counts its instances. A component of type {@code Object} has no generated codec. */
  @JsonTypeName("counted")
  record Counted(Object padding) implements PeerMessage {
    static final AtomicInteger INSTANCES = new AtomicInteger();

    Counted {
      INSTANCES.incrementAndGet();
    }
  }

  @Test
  void only_a_small_snapshot_is_read_back() {
    Journal<Counted> journal = node.context().journal(Counted.class, _ -> {});
    var small = new Counted("x".repeat(HiddenFields.MAX_STORED_BYTES - 100));
    var large = new Counted("x".repeat(HiddenFields.MAX_STORED_BYTES));
    Counted.INSTANCES.set(0);

    journal.replace(List.of(large));
    assertThat(Counted.INSTANCES).hasValue(0);
    journal.replace(List.of(small));
    assertThat(Counted.INSTANCES).hasValue(1);
  }

  @Test
  void a_store_reports_no_loss_for_a_value_that_is_a_collection() {
    var store = new KeyValueStore<>(node.context(), KeyValueStore.LINEARIZABLE, Object.class);

    store.write("key", new ArrayList<>(List.of(1L, 2L)), _ -> {});

    assertThat(node.takeSent()).hasSize(1);
    assertThat(node.logLines()).isEmpty();
  }

  sealed interface Entry extends PeerMessage {}

  @JsonTypeName("count")
  record Count(long count) implements Entry {}

  @JsonTypeName("slots")
  record Slots(Map<Slot, Long> sums) implements Entry {}

  @Test
  void a_refused_record_or_snapshot_leaves_the_journal_usable() {
    Journal<Entry> journal = node.context().journal(Entry.class, _ -> {});
    var unreadable = new Slots(RECORD_KEYS.value());
    journal.append(new Count(1));
    assertThatIllegalArgumentException().isThrownBy(() -> journal.append(unreadable));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> journal.replace(List.of(new Count(9), unreadable)));
    journal.append(new Count(2));

    assertThat(replay(Entry.class)).containsExactly(new Count(1), new Count(2));
  }

  private static OfPartlyHidden partlyHidden(String name) {
    var value = new PartlyHidden();
    value.name = name;
    value.total = 5;
    return new OfPartlyHidden(value);
  }

  /** Stores the values in order, and reads the last value back. */
  private <V extends PeerMessage> V roundTrip(Place place, Class<V> type, List<V> values) {
    return switch (place) {
      case JOURNAL -> {
        values.forEach(node.context().journal(type, _ -> {})::append);
        yield replay(type).getLast();
      }
      case ARCHIVE -> {
        node.context().journal(type, _ -> {});
        Archive<V> archive = node.context().archive(type);
        yield archive.read(values.stream().map(archive::append).toList().getLast());
      }
      case STORE -> {
        var store = new KeyValueStore<>(node.context(), KeyValueStore.LINEARIZABLE, type);
        values.forEach(value -> store.write("key", value, _ -> {}));
        yield readLastWrite(store);
      }
    };
  }

  private <R extends PeerMessage> List<R> replay(Class<R> type) {
    node.disk().sync();
    node.restart();
    List<R> records = new ArrayList<>();
    node.context().journal(type, records::add);
    return records;
  }

  private <V> V readLastWrite(KeyValueStore<V> store) {
    Write last = node.takeSentTo(KeyValueStore.LINEARIZABLE, Write.class).getLast();
    List<V> read = new ArrayList<>();
    store.read("key", outcome -> read.add(((Known<Optional<V>>) outcome).value().orElseThrow()));
    node.receiveReply(KeyValueStore.LINEARIZABLE, new ReadOk(last.value()));
    return read.getFirst();
  }
}
