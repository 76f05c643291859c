package glomers.core.runtime.disk;

import glomers.core.json.LossLog;
import glomers.core.message.PeerMessage;
import glomers.core.node.Archive;
import glomers.core.runtime.wire.BodyFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import tools.jackson.core.JacksonException;

/** An archive with one {@link ChecksummedLine} per block. Not thread-safe. */
public final class ArchiveFile<B extends PeerMessage> implements Archive<B> {

  private final BlockFile file;
  private final Class<B> type;
  private final BodyFormat bodies;
  private final LossLog losses;

  public ArchiveFile(BlockFile file, Class<B> type, BodyFormat bodies, Consumer<String> log) {
    this.file = file;
    this.type = type;
    this.bodies = bodies;
    this.losses = LossLog.ofValuesIn("the archive", log);
  }

  @Override
  public Address append(B block) {
    var json = new ByteArrayOutputStream();
    losses.report(bodies.encodeForDisk(block, json));
    byte[] line = ChecksummedLine.of(json, new CRC32());
    return new Address(file.append(line), line.length);
  }

  @Override
  public B read(Address address) {
    byte[] line = file.read(address.position(), address.length());
    if (!ChecksummedLine.isIntact(line, new CRC32())) {
      String text =
          String.format(
              Locale.ROOT,
              "cannot use %s: the block at byte %d is missing or corrupt. Restore its %d bytes from a"
                  + " backup, or see 'Recovering from damage' in"
                  + " maelstrom-core/docs/persistence.md",
              file,
              address.position(),
              address.length());
      throw new UncheckedIOException(text, new IOException(text));
    }
    return bodies.bind(line, 0, ChecksummedLine.contentLength(line), type);
  }

  @Override
  public Optional<B> findLast(int maxBlocks, Predicate<B> matches) {
    Optional<Address> address = file.blockBefore(Long.MAX_VALUE);
    for (int i = 0; i < maxBlocks && address.isPresent(); i++) {
      Optional<B> block = tryRead(address.get()).filter(matches);
      if (block.isPresent()) {
        return block;
      }
      address = file.blockBefore(address.get().position());
    }
    return Optional.empty();
  }

  private Optional<B> tryRead(Address address) {
    try {
      return Optional.of(read(address));
    } catch (UncheckedIOException | JacksonException e) {
      return Optional.empty(); // a crash has torn the block, or it has another type
    }
  }

  @Override
  public void truncate(long position) {
    file.truncate(position);
  }

  @Override
  public long heapBytes() {
    return file.heapBytes();
  }

  @Override
  public boolean isDiskNearlyFull() {
    return file.isNearlyFull();
  }
}
