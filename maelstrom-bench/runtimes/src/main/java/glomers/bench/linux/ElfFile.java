package glomers.bench.linux;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.zip.InflaterInputStream;

/** Reads the sections of a 64-bit ELF file; see elf(5). */
final class ElfFile implements AutoCloseable {

  static final int MAGIC = 0x464c_457f;

  private static final int HEADER_BYTES = 64;
  private static final int SECTION_HEADER_BYTES = 64;
  private static final int SYMBOL_BYTES = 24;
  private static final long SHF_COMPRESSED = 0x800;
  private static final int MAX_SECTION_BYTES = Integer.MAX_VALUE / 4;
  private static final int COMPRESSION_HEADER_BYTES = 24;
  private static final int ELFCOMPRESS_ZLIB = 1;
  private static final int RELOCATION_BYTES = 24;
  private static final int STT_FUNC = 2;

  final Path path;
  private final RandomAccessFile file;
  private final long entryAddress;
  private final Map<String, Section> sections = new HashMap<>();

  private record Section(long address, long offset, long bytes, boolean isCompressed) {}

  ElfFile(Path path) throws IOException {
    this.path = path;
    file = new RandomAccessFile(path.toFile(), "r");
    try {
      ByteBuffer header = read(0, HEADER_BYTES);
      entryAddress = header.getLong(24);
      readSections(
          read(header.getLong(40), (long) header.getChar(60) * SECTION_HEADER_BYTES),
          header.getChar(62));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private void readSections(ByteBuffer headers, int namesIndex) throws IOException {
    int namesHeader = namesIndex * SECTION_HEADER_BYTES;
    ByteBuffer names = read(headers.getLong(namesHeader + 24), headers.getLong(namesHeader + 32));
    for (int at = 0; at < headers.limit(); at += SECTION_HEADER_BYTES) {
      sections.put(
          string(names, headers.getInt(at)),
          new Section(
              headers.getLong(at + 16),
              headers.getLong(at + 24),
              headers.getLong(at + 32),
              (headers.getLong(at + 8) & SHF_COMPRESSED) != 0));
    }
  }

  private ByteBuffer read(long offset, long bytes) throws IOException {
    if (offset < 0 || bytes < 0 || bytes > Math.min(file.length() - offset, MAX_SECTION_BYTES)) {
      throw new IOException("a section is too large");
    }
    byte[] content = new byte[(int) bytes];
    file.seek(offset);
    file.readFully(content);
    return ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
  }

  long entryAddress() {
    return entryAddress;
  }

  boolean has(String section) {
    return sections.containsKey(section);
  }

  /** Returns the content of a section, which is empty if the section is missing. */
  ByteBuffer content(String name) throws IOException {
    Section section = sections.getOrDefault(name, new Section(0, 0, 0, false));
    ByteBuffer bytes = read(section.offset, section.bytes);
    return section.isCompressed ? inflate(bytes) : bytes;
  }

  private static ByteBuffer inflate(ByteBuffer compressed) throws IOException {
    if (compressed.getInt(0) != ELFCOMPRESS_ZLIB) {
      throw new IOException("a section has an unknown compression");
    }
    try (InputStream in =
        new InflaterInputStream(
            new ByteArrayInputStream(
                compressed.array(), COMPRESSION_HEADER_BYTES, compressed.limit()))) {
      int bytes = Math.clamp(compressed.getLong(8), 0, MAX_SECTION_BYTES);
      return ByteBuffer.wrap(in.readNBytes(bytes)).order(ByteOrder.LITTLE_ENDIAN);
    }
  }

  /** Returns the pointer stored at an offset in a section, taking relocations into account. */
  long pointer(String name, int offset) throws IOException {
    long address = sections.get(name).address + offset;
    ByteBuffer relocations = content(has(".rela.dyn") ? ".rela.dyn" : ".rela");
    for (int at = 0; at < relocations.limit(); at += RELOCATION_BYTES) {
      if (relocations.getLong(at) == address) {
        return relocations.getLong(at + 16);
      }
    }
    return content(name).getLong(offset);
  }

  /** Returns the address of a section; 0 if it is missing. */
  long address(String section) {
    return has(section) ? sections.get(section).address : 0;
  }

  /** Returns the difference between an instruction's address and its offset in the file. */
  long codeOffset() {
    return has(".text") ? textAddress() - sections.get(".text").offset : 0;
  }

  /** Returns the names of the functions by address. An empty name marks the end of a function. */
  NavigableMap<Long, String> functions() throws IOException {
    boolean isStripped = !has(".symtab");
    ByteBuffer symbols = content(isStripped ? ".dynsym" : ".symtab");
    ByteBuffer names = content(isStripped ? ".dynstr" : ".strtab");
    NavigableMap<Long, String> functions = new TreeMap<>();
    for (int at = 0; at < symbols.limit(); at += SYMBOL_BYTES) {
      long address = symbols.getLong(at + 8);
      if ((symbols.get(at + 4) & 0xf) == STT_FUNC && address != 0) {
        functions.put(address, string(names, symbols.getInt(at)));
        functions.putIfAbsent(address + symbols.getLong(at + 16), "");
      }
    }
    return functions;
  }

  /** Returns the start address of the code. */
  long textAddress() {
    return address(".text");
  }

  boolean isInText(long address) {
    return has(".text")
        && address >= textAddress()
        && address < textAddress() + sections.get(".text").bytes;
  }

  /** Returns whether the file defines or uses a symbol. */
  boolean mentions(String name) throws IOException {
    return indexOf(name, ".dynstr") >= 0 || indexOf(name, ".strtab") >= 0;
  }

  private int indexOf(String name, String strings) throws IOException {
    return new String(content(strings).array(), StandardCharsets.ISO_8859_1).indexOf(name + '\0');
  }

  /** Returns the address of a symbol that the file defines; empty if the file is stripped. */
  OptionalLong symbol(String name) throws IOException {
    boolean isExported = indexOf(name, ".dynstr") >= 0;
    ByteBuffer symbols = content(isExported ? ".dynsym" : ".symtab");
    ByteBuffer names = content(isExported ? ".dynstr" : ".strtab");
    for (int at = 0; at < symbols.limit(); at += SYMBOL_BYTES) {
      boolean isDefined = symbols.getShort(at + 6) != 0;
      if (isDefined && string(names, symbols.getInt(at)).equals(name)) {
        return OptionalLong.of(symbols.getLong(at + 8));
      }
    }
    return OptionalLong.empty();
  }

  /** Returns the null-terminated string at an offset. */
  static String string(ByteBuffer bytes, int offset) {
    int end = offset;
    while (bytes.get(end) != 0) {
      end++;
    }
    return new String(
        bytes.array(), bytes.arrayOffset() + offset, end - offset, StandardCharsets.UTF_8);
  }

  /** Reads an unsigned LEB128 number, which Go calls a varint. */
  static long unsigned(ByteBuffer bytes) {
    long value = 0;
    int shift = 0;
    byte next;
    do {
      next = bytes.get();
      value |= (long) (next & 0x7f) << shift;
      shift += 7;
    } while (next < 0);
    return value;
  }

  /** Reads a signed LEB128 number. */
  static long signed(ByteBuffer bytes) {
    int start = bytes.position();
    long value = unsigned(bytes);
    int unusedBits = Math.max(0, Long.SIZE - 7 * (bytes.position() - start));
    return value << unusedBits >> unusedBits;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
