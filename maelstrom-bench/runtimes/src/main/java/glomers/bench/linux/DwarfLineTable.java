package glomers.bench.linux;

import static glomers.bench.linux.ElfFile.signed;
import static glomers.bench.linux.ElfFile.unsigned;

import glomers.bench.node.origin.OwnCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the source lines of a Rust, C or C++ program that was built with debug information. Section
 * numbers refer to the DWARF 5 standard; versions 2 to 4 are read too.
 */
final class DwarfLineTable {

  // Attributes (section 7.5.4), and the columns of a line table's file list (section 7.22).
  private static final int AT_STMT_LIST = 0x10;
  private static final int AT_COMP_DIR = 0x1b;
  private static final int COLUMN_PATH = 1;
  private static final int COLUMN_DIRECTORY = 2;

  private static final int UNIT_COMPILE = 1;

  /**
   * The type of the skeleton unit that {@code -gsplit-dwarf} leaves in the executable. It still has
   * a line table.
   */
  private static final int UNIT_SKELETON = 4;

  private static final int FORM_IMPLICIT_CONST = 0x21;

  private final ElfFile elf;
  private final ByteBuffer strings;
  private final ByteBuffer lineStrings;
  private final ByteBuffer table;
  private final SortedMap<Long, String> lines = new TreeMap<>();

  private final NavigableMap<Long, String> rows = new TreeMap<>();

  private record FileEntry(String path, int directory) {}

  private DwarfLineTable(ElfFile elf) throws IOException {
    this.elf = elf;
    strings = elf.content(".debug_str");
    lineStrings = elf.content(".debug_line_str");
    table = elf.content(".debug_line");
  }

  /**
   * The lines of a program's own source files, by address.
   *
   * @param starts the first instruction of each line in each function
   * @param rows every address at which the line changes. The value is an empty string for library
   *     code
   */
  record OwnLines(SortedMap<Long, String> starts, NavigableMap<Long, String> rows) {}

  static OwnLines read(ElfFile elf) throws IOException {
    DwarfLineTable reader = new DwarfLineTable(elf);
    ByteBuffer units = elf.content(".debug_info");
    ByteBuffer abbreviations = elf.content(".debug_abbrev");
    while (reader.table.hasRemaining() && units.hasRemaining()) {
      int end = endOf(units, units.getInt());
      reader.readUnit(units, abbreviations);
      units.position(end);
    }
    return new OwnLines(reader.lines, reader.rows);
  }

  /**
   * Returns whether a source file belongs to a standard library or a dependency. A relative path
   * counts as a library's, because a compiler records absolute paths unless it remaps them.
   */
  static boolean isLibrary(String path, Path executable) {
    return !path.startsWith("/") || !OwnCode.contains(path, executable.toString());
  }

  /**
   * Returns the end position of a block that starts at the current position and has the given
   * length.
   */
  private static int endOf(ByteBuffer bytes, long length) {
    if (length < 0 || length > bytes.remaining()) {
      throw new IllegalArgumentException("a part exceeds its section");
    }
    return bytes.position() + (int) length;
  }

  /** Reads the first entry of a compilation unit, which locates its line table (section 7.5.1). */
  private void readUnit(ByteBuffer unit, ByteBuffer abbreviations) {
    boolean isVersion5 = unit.getShort() >= 5;
    int type = isVersion5 ? unit.getShort() % 256 : UNIT_COMPILE;
    if (type != UNIT_COMPILE && type != UNIT_SKELETON) {
      return;
    }
    abbreviations.position(unit.getInt());
    skip(unit, !isVersion5 ? 1 : type == UNIT_SKELETON ? Long.BYTES : 0);
    findAbbreviation(abbreviations, unsigned(unit));
    String directory = "";
    long offset = -1;
    for (long attribute = unsigned(abbreviations);
        attribute != 0;
        attribute = unsigned(abbreviations)) {
      int form = (int) unsigned(abbreviations);
      Object value = form == FORM_IMPLICIT_CONST ? signed(abbreviations) : value(unit, form);
      directory = attribute == AT_COMP_DIR && value instanceof String name ? name : directory;
      offset = attribute == AT_STMT_LIST && value instanceof Long number ? number : offset;
    }
    if (offset >= 0) {
      readLines(table.position((int) offset), directory);
    }
  }

  /** Moves to the attributes of an abbreviation (section 7.5.3). */
  private static void findAbbreviation(ByteBuffer abbreviations, long code) {
    while (true) {
      long found = unsigned(abbreviations);
      unsigned(abbreviations); // skip the tag
      abbreviations.get(); // skip the has-children flag
      if (found == code) {
        return;
      }
      for (long attribute = -1; attribute != 0; ) {
        attribute = unsigned(abbreviations);
        if (unsigned(abbreviations) == FORM_IMPLICIT_CONST) {
          signed(abbreviations);
        }
      }
    }
  }

  /** Reads a string or a number in the given form (section 7.5.6). Indexes are not resolved. */
  private Object value(ByteBuffer bytes, int form) {
    return switch (form) {
      case 0x08 -> inlineString(bytes);
      case 0x0e -> ElfFile.string(strings, bytes.getInt());
      case 0x1f -> ElfFile.string(lineStrings, bytes.getInt());
      case 0x19 -> 1L;
      case 0x0b, 0x0c, 0x25, 0x29 -> (long) Byte.toUnsignedInt(bytes.get());
      case 0x05, 0x26, 0x2a -> (long) bytes.getChar();
      case 0x27, 0x2b -> skip(bytes, 3);
      case 0x06, 0x17, 0x28, 0x2c -> (long) bytes.getInt();
      case 0x01, 0x07 -> bytes.getLong();
      case 0x1e -> skip(bytes, 16);
      case 0x0d, 0x0f, 0x1a, 0x1b, 0x22, 0x23 -> unsigned(bytes);
      default -> throw new IllegalArgumentException("unknown DWARF form " + form);
    };
  }

  private static long skip(ByteBuffer bytes, int count) {
    bytes.position(bytes.position() + count);
    return 0;
  }

  private static String inlineString(ByteBuffer bytes) {
    String string = ElfFile.string(bytes, bytes.position());
    while (bytes.get() != 0) {
      // skip to the end of the string
    }
    return string;
  }

  /**
   * Reads the header of a line table (section 6.2.4). Runs the table's line number program only if
   * it covers any of the program's own source files.
   */
  private void readLines(ByteBuffer bytes, String compilationDirectory) {
    int end = endOf(bytes, bytes.getInt());
    int version = bytes.getShort();
    skip(bytes, version >= 5 ? 2 : 0);
    int program = bytes.getInt() + bytes.position();
    int addressUnit = Byte.toUnsignedInt(bytes.get());
    skip(bytes, version >= 4 ? 2 : 1);
    int lineBase = bytes.get();
    int lineRange = Byte.toUnsignedInt(bytes.get());
    byte[] operandCounts = new byte[Byte.toUnsignedInt(bytes.get()) - 1];
    bytes.get(operandCounts);
    List<FileEntry> directories =
        version >= 5 ? entries(bytes) : oldEntries(bytes, compilationDirectory, false);
    List<FileEntry> files = version >= 5 ? entries(bytes) : oldEntries(bytes, "", true);
    String base = directories.getFirst().path;
    List<String> ownNames =
        files.stream()
            .map(file -> resolve(base, resolve(directories.get(file.directory).path, file.path)))
            .map(path -> isLibrary(path, elf.path) ? "" : path.substring(path.lastIndexOf('/') + 1))
            .toList();
    if (lineRange > 0 && ownNames.stream().anyMatch(name -> !name.isEmpty())) {
      bytes.position(program);
      while (bytes.position() < end) {
        runSequence(bytes, ownNames, addressUnit, lineBase, lineRange, operandCounts);
      }
    }
  }

  private static String resolve(String directory, String path) {
    return path.startsWith("/") ? path : directory + "/" + path;
  }

  private List<FileEntry> entries(ByteBuffer bytes) {
    long[][] columns = new long[bytes.get()][];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = new long[] {unsigned(bytes), unsigned(bytes)};
    }
    List<FileEntry> entries = new ArrayList<>();
    long count = unsigned(bytes);
    endOf(bytes, count); // each entry takes at least one byte
    for (long left = count; left > 0; left--) {
      String path = "";
      int directory = 0;
      for (long[] column : columns) {
        Object value = value(bytes, (int) column[1]);
        path = column[0] == COLUMN_PATH && value instanceof String name ? name : path;
        directory =
            column[0] == COLUMN_DIRECTORY && value instanceof Long index
                ? index.intValue()
                : directory;
      }
      entries.add(new FileEntry(path, directory));
    }
    return entries;
  }

  /** Reads a directory or file list in the format of DWARF 2 to 4, where entry 0 is implicit. */
  private static List<FileEntry> oldEntries(ByteBuffer bytes, String first, boolean areFiles) {
    List<FileEntry> entries = new ArrayList<>(List.of(new FileEntry(first, 0)));
    for (String path = inlineString(bytes); !path.isEmpty(); path = inlineString(bytes)) {
      entries.add(new FileEntry(path, areFiles ? (int) unsigned(bytes) : 0));
      if (areFiles) {
        unsigned(bytes); // skip the modification time
        unsigned(bytes); // skip the file size
      }
    }
    return entries;
  }

  /** Runs the line number program for one contiguous range of code (section 6.2.5). */
  private void runSequence(
      ByteBuffer bytes,
      List<String> ownNames,
      int addressUnit,
      int lineBase,
      int lineRange,
      byte[] operandCounts) {
    int firstSpecial = operandCounts.length + 1;
    SortedMap<Long, String> found = new TreeMap<>();
    SortedMap<Long, String> all = new TreeMap<>();
    Set<String> seen = new HashSet<>();
    boolean isLinked = false;
    long address = 0;
    long line = 1;
    int file = 1;
    while (true) {
      int opcode = Byte.toUnsignedInt(bytes.get());
      if (opcode >= firstSpecial) {
        address += (opcode - firstSpecial) / lineRange * addressUnit;
        line += lineBase + (opcode - firstSpecial) % lineRange;
      }
      switch (opcode >= firstSpecial ? 1 : opcode) {
        case 0 -> {
          int next = endOf(bytes, unsigned(bytes));
          byte extended = bytes.get();
          if (extended == 1) { // end_sequence
            lines.putAll(found.headMap(address));
            if (!found.isEmpty()) {
              rows.putAll(all.headMap(address));
              rows.putIfAbsent(address, "");
            }
            return;
          } else if (extended == 2) { // set_address; code that the linker has discarded is at 0
            address = bytes.getLong();
            isLinked = elf.isInText(address);
          }
          bytes.position(next);
        }
        case 1 -> { // copy
          String name =
              line == 0 || ownNames.get(file).isEmpty() ? "" : ownNames.get(file) + ":" + line;
          all.put(address, name);
          if (isLinked && !name.isEmpty() && seen.add(name)) {
            found.put(address, name);
          }
        }
        case 2 -> address += unsigned(bytes) * addressUnit; // advance_pc
        case 3 -> line += signed(bytes); // advance_line
        case 4 -> file = (int) unsigned(bytes); // set_file
        case 8 -> address += (255 - firstSpecial) / lineRange * addressUnit; // const_add_pc
        case 9 -> address += bytes.getChar(); // fixed_advance_pc
        default -> {
          for (int i = 0; i < operandCounts[opcode - 1]; i++) {
            unsigned(bytes);
          }
        }
      }
    }
  }
}
