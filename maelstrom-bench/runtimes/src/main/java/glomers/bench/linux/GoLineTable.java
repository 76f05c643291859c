package glomers.bench.linux;

import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OwnCode;
import glomers.bench.program.StackFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the table from which a Go program prints its stack traces. Even a stripped program has it.
 * The format is that of Go 1.18 and later: {@code pcHeader} and {@code _func} in Go's runtime.
 */
final class GoLineTable {

  private static final int MAGIC_1_18 = 0xffff_fff0;
  private static final int MAGIC_1_20 = 0xffff_fff1;

  /**
   * The sections that may hold the table. In a position-independent program with C code, the
   * system's linker merges the table into the last of these sections.
   */
  private static final List<String> SECTIONS =
      List.of(".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro");

  // Offsets in the header.
  private static final int PADDING = 4;
  private static final int ADDRESS_UNIT = 6;
  private static final int POINTER_SIZE = 7;
  private static final int FUNCTION_COUNT = 8;
  private static final int TEXT_START = 24;
  private static final int FUNCTION_NAMES = 32;
  private static final int UNIT_FILES = 40;
  private static final int FILE_NAMES = 48;
  private static final int VALUE_TABLES = 56;
  private static final int FUNCTIONS = 64;

  /** The offset of {@code text} in {@code moduledata}. */
  private static final int MODULE_TEXT = 176;

  // Offsets in the record of a function.
  private static final int NAME = 4;
  private static final int FRAME_SIZE_TABLE = 16;
  private static final int FILE_TABLE = 20;
  private static final int LINE_TABLE = 24;
  private static final int TABLE_COUNT = 28;
  private static final int UNIT = 32;

  // The indexes of the inlining information in a function's {@code pcdata} and {@code funcdata}
  // arrays.
  private static final int INLINE_INDEX_TABLE = 2;
  private static final int INLINE_TREE_DATA = 3;

  private static final int MAX_INLINING_DEPTH = 64;

  /**
   * Go versions before this one seed each thread's random number generator from the timestamp
   * counter.
   */
  private static final int FIRST_VERSION_WITHOUT_RDTSC_SEED = 22;

  private static final Pattern VERSION = Pattern.compile("go1\\.(\\d+)");
  private static final Pattern MODULE = Pattern.compile("\nmod\t([^\t]+)");

  private final ElfFile elf;
  private final String section;
  private final int offsetInSection;
  private final ByteBuffer table;
  private final String buildInfo;
  private final long text;

  /** Matches the names of the functions of the main package and the main module. */
  private final Pattern own;

  private final SortedMap<Long, String> lines = new TreeMap<>();
  private final Set<Long> mapWrites = new HashSet<>();

  /** The total size of the functions read so far. */
  private long codeBytes;

  /** Reads the table that starts at the current position of {@code content}. */
  private GoLineTable(ElfFile elf, String section, ByteBuffer content) throws IOException {
    this.elf = elf;
    this.section = section;
    this.offsetInSection = content.position();
    this.table = content.slice().order(content.order());
    this.buildInfo = new String(elf.content(".go.buildinfo").array(), StandardCharsets.ISO_8859_1);
    Matcher module = MODULE.matcher(buildInfo);
    this.own =
        Pattern.compile(
            "(main\\."
                + (module.find() ? "|" + Pattern.quote(module.group(1)) + "[./]" : "")
                + ").*");
    this.text = textStart();
    if (text != 0) {
      readFunctions();
    }
  }

  /** Returns the table of a Go program; empty for any other file. */
  static Optional<GoLineTable> of(ElfFile elf) throws IOException {
    Optional<String> section = SECTIONS.stream().filter(elf::has).findFirst();
    if (section.isEmpty() || !elf.has(".go.buildinfo")) {
      return Optional.empty();
    }
    ByteBuffer content = elf.content(section.get());
    for (int offset = 0; offset + FUNCTIONS < content.limit(); offset += Long.BYTES) {
      if (isHeader(content, offset)) {
        return Optional.of(new GoLineTable(elf, section.get(), content.position(offset)));
      }
    }
    return Optional.empty();
  }

  private static boolean isHeader(ByteBuffer content, int offset) {
    int magic = content.getInt(offset);
    return (magic == MAGIC_1_18 || magic == MAGIC_1_20)
        && content.getShort(offset + PADDING) == 0
        && content.get(offset + POINTER_SIZE) == Long.BYTES;
  }

  boolean seedsFromTimestampCounter() {
    Matcher version = VERSION.matcher(buildInfo);
    return !version.find() || Integer.parseInt(version.group(1)) < FIRST_VERSION_WITHOUT_RDTSC_SEED;
  }

  /** Returns the lines of the main package and the main module, by address. */
  SortedMap<Long, String> ownLines() {
    return lines;
  }

  /** Returns the addresses in the program's own lines that call Go's runtime to modify a map. */
  Set<Long> mapWrites() {
    return mapWrites;
  }

  /** Returns whether the table has the format of Go 1.20 and later. */
  boolean isFormat120() {
    return table.getInt(0) == MAGIC_1_20;
  }

  /**
   * A call instruction.
   *
   * @param frames the inlined functions, innermost first, followed by the function that they were
   *     inlined into
   * @param frameBytes the size of the stack frame of that outermost function
   */
  record CallSite(List<StackFrame> frames, int frameBytes) {}

  /** Reads the per-function data that the linker stores outside this table. */
  interface FunctionData {
    ByteBuffer read(long offset, int bytes);
  }

  /** Describes the call at an address; empty if the address is not in Go's code. */
  synchronized Optional<CallSite> callSite(long address, FunctionData data) {
    int functions = table.getInt(FUNCTIONS);
    IntUnaryOperator entryOffset = index -> table.getInt(functions + 2 * Integer.BYTES * index);
    int low = 0;
    int high = table.getInt(FUNCTION_COUNT); // one more entry marks the end of the code
    if (address < text + entryOffset.applyAsInt(low)
        || address >= text + entryOffset.applyAsInt(high)) {
      return Optional.empty();
    }
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (text + entryOffset.applyAsInt(middle) <= address) {
        low = middle;
      } else {
        high = middle;
      }
    }
    int function = functions + table.getInt(functions + 2 * Integer.BYTES * low + Integer.BYTES);
    int frameBytes = valueAt(function, FRAME_SIZE_TABLE, address);
    return frameBytes < 0
        ? Optional.empty()
        : Optional.of(new CallSite(frames(function, address, data), frameBytes));
  }

  /** Walks up a function's tree of inlined calls: {@code inlinedCall} in Go's runtime. */
  private List<StackFrame> frames(int function, long address, FunctionData data) {
    int tables = isFormat120() ? 44 : 40; // where the fixed fields of a function's record end
    int tableCount = table.getInt(function + TABLE_COUNT);
    int dataCount = table.get(function + tables - 1);
    int tree =
        tableCount > INLINE_INDEX_TABLE && dataCount > INLINE_TREE_DATA
            ? table.getInt(function + tables + Integer.BYTES * (tableCount + INLINE_TREE_DATA))
            : -1;
    int callBytes = isFormat120() ? 16 : 20;
    int nameField = isFormat120() ? 4 : 12; // the parent's address follows it
    List<StackFrame> frames = new ArrayList<>();
    long at = address;
    while (tree != -1 && frames.size() < MAX_INLINING_DEPTH) {
      int index = valueAt(function, tables + Integer.BYTES * INLINE_INDEX_TABLE, at);
      if (index < 0) {
        break;
      }
      ByteBuffer call =
          data.read(Integer.toUnsignedLong(tree) + (long) index * callBytes, callBytes);
      frames.add(frame(function, call.getInt(nameField), at));
      at = text + table.getInt(function) + call.getInt(nameField + Integer.BYTES);
    }
    frames.add(frame(function, table.getInt(function + NAME), at));
    return frames;
  }

  private StackFrame frame(int function, int nameOffset, long address) {
    String name = ElfFile.string(table, table.getInt(FUNCTION_NAMES) + nameOffset);
    var frame =
        new Origin.Frame(
            fileName(function, valueAt(function, FILE_TABLE, address)),
            valueAt(function, LINE_TABLE, address),
            name);
    // The compiler generates wrappers for go statements and method values.
    boolean isWrapper = name.contains(".gowrap");
    return new StackFrame(
        name, !isWrapper && OwnCode.contains(frame, elf.path.toString()) ? frame.place() : "");
  }

  /**
   * Looks up an address in one of a function's tables. Returns -1 if the function lacks that table.
   */
  private int valueAt(int function, int field, long address) {
    int offset = table.getInt(function + field);
    return offset == 0
        ? -1
        : values(offset, text + table.getInt(function)).floorEntry(address).getValue();
  }

  private void readFunctions() throws IOException {
    List<Integer> ownFunctions = new ArrayList<>();
    Set<Long> mapWriters = new HashSet<>();
    int functions = table.getInt(FUNCTIONS);
    for (int i = 0; i < table.getInt(FUNCTION_COUNT); i++) {
      int function = functions + table.getInt(functions + 2 * Integer.BYTES * i + Integer.BYTES);
      String name =
          ElfFile.string(table, table.getInt(FUNCTION_NAMES) + table.getInt(function + NAME));
      if (name.startsWith("runtime.mapassign") || name.startsWith("runtime.mapdelete")) {
        mapWriters.add(text + table.getInt(function));
      } else if (own.matcher(name).matches() && table.getInt(function + LINE_TABLE) != 0) {
        ownFunctions.add(function);
      }
    }
    ByteBuffer code = elf.content(".text");
    for (int function : ownFunctions) {
      addLines(
          function,
          text + table.getInt(function),
          address ->
              Processor.HOST.callDistance(code, (int) (address - elf.textAddress())).stream()
                  .anyMatch(distance -> mapWriters.contains(address + distance)));
    }
  }

  /** Returns where Go's code begins; 0 if that is unknown. With cgo, C code may come before it. */
  private long textStart() throws IOException {
    OptionalLong symbol = elf.symbol("runtime.text");
    if (symbol.isPresent()) {
      return symbol.getAsLong();
    }
    // Go 1.26 moved this address from the table's header to moduledata.
    long declared =
        elf.has(".go.module")
            ? elf.pointer(".go.module", MODULE_TEXT)
            : elf.pointer(section, offsetInSection + TEXT_START);
    return declared != 0 || elf.has(".init") ? declared : elf.textAddress();
  }

  private void addLines(int function, long entry, LongPredicate callsMapWriter) {
    NavigableMap<Long, Integer> files = values(table.getInt(function + FILE_TABLE), entry);
    NavigableMap<Long, Integer> numbers = values(table.getInt(function + LINE_TABLE), entry);
    String file = fileName(function, files.get(entry));
    codeBytes += numbers.lastKey() - entry;
    if (numbers.firstKey() != entry
        || !elf.isInText(entry)
        || !elf.isInText(elf.textAddress() + codeBytes - 1)) {
      throw new IllegalArgumentException("the functions do not fit into the code");
    }
    for (long address = entry; file.endsWith(".go") && address < numbers.lastKey(); address++) {
      // Skip code that was inlined from other files, because it has no line in the learner's
      // source.
      if (elf.isInText(address) && files.floorEntry(address).getValue().equals(files.get(entry))) {
        if (callsMapWriter.test(address)) {
          mapWrites.add(address);
        }
        if (numbers.containsKey(address) || mapWrites.contains(address)) {
          lines.put(
              address,
              file.substring(file.lastIndexOf('/') + 1)
                  + ":"
                  + numbers.floorEntry(address).getValue());
        }
      }
    }
  }

  private String fileName(int function, int index) {
    if (index < 0) {
      return "";
    }
    int offset =
        table.getInt(
            table.getInt(UNIT_FILES) + Integer.BYTES * (table.getInt(function + UNIT) + index));
    return offset < 0 ? "" : ElfFile.string(table, table.getInt(FILE_NAMES) + offset);
  }

  /**
   * Decodes a table that maps addresses to values. Each entry holds a zigzag-encoded value delta
   * and the length of the code to which the value applies. The last key of the result is the end of
   * the function.
   */
  private NavigableMap<Long, Integer> values(int offset, long entry) {
    NavigableMap<Long, Integer> values = new TreeMap<>();
    table.position(table.getInt(VALUE_TABLES) + offset);
    int value = -1;
    for (long address = entry;
        ;
        address +=
            table.get(ADDRESS_UNIT) * Integer.toUnsignedLong((int) ElfFile.unsigned(table))) {
      int change = (int) ElfFile.unsigned(table);
      if (change == 0 && address != entry) {
        values.put(address, value);
        return values;
      }
      value += change >>> 1 ^ -(change & 1);
      values.put(address, value);
    }
  }
}
