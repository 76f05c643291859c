package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.disk.FileDisk;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.MessageEncoder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes messages to STDOUT as lines of JSON. It buffers them, so that one system call writes many
 * replies. Not thread-safe.
 */
final class StdoutWriter {

  private static final int MAX_BUFFERED_BYTES = 1 << 16;

  private final OutputStream out;
  private final MessageEncoder buffer;
  private Optional<FileDisk> disk = Optional.empty();

  StdoutWriter(OutputStream out, MessageCodec codec) {
    this.out = out;
    this.buffer = codec.newEncoder(this::printWhenDurable);
  }

  void write(Message<?> message) {
    buffer.write(message);
    buffer.endLine();
    if (buffer.size() >= MAX_BUFFERED_BYTES) {
      flush();
    }
  }

  void flush() {
    buffer.flush();
  }

  /**
   * Prints at once, unless the node has a journal: no reply may precede the write that it confirms.
   */
  private void printWhenDurable(byte[] lines) {
    disk.ifPresentOrElse(journal -> journal.outputWhenSafe(lines), () -> print(lines));
  }

  private void print(byte[] lines) {
    try {
      out.write(lines);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to STDOUT: " + e.getMessage(), e);
    }
  }

  /** Opens the node's disk. From now on, output waits until the disk has synced. */
  Disk openDisk(Path journal, Consumer<Throwable> onFailure, Consumer<String> log) {
    disk = Optional.of(new FileDisk(journal, this::print, onFailure, log));
    return disk.get();
  }

  void close() {
    flush();
    disk.ifPresent(FileDisk::close);
  }
}
