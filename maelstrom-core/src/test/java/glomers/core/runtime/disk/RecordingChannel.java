package glomers.core.runtime.disk;

import glomers.core.runtime.disk.RecordingFileSystem.Action;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file of a {@link RecordingFileSystem}. Its events keep its name from before a rename. */
final class RecordingChannel extends FileChannel {

  /**
   * A read or write may transfer fewer bytes than requested. Those at a position here always do.
   */
  private static final int MAX_TRANSFER_BYTES = 3;

  private final RecordingFileSystem files;
  private final String name;
  private final FileChannel real;

  RecordingChannel(RecordingFileSystem files, String name, FileChannel real) {
    this.files = files;
    this.name = name;
    this.real = real;
    files.openFiles.incrementAndGet();
  }

  @Override
  public void force(boolean metadata) throws IOException {
    if (files.isBroken) {
      throw new IOException("Input/output error");
    }
    files.record(Action.SYNC, name);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    files.record(Action.WRITE, name);
    return real.write(source);
  }

  @Override
  public int write(ByteBuffer source, long position) throws IOException {
    files.record(Action.WRITE, name);
    return skip(source, real.write(startOf(source), position));
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    return real.read(target);
  }

  @Override
  public int read(ByteBuffer target, long position) throws IOException {
    return skip(target, real.read(startOf(target), position));
  }

  private static ByteBuffer startOf(ByteBuffer buffer) {
    return buffer.slice(buffer.position(), Math.min(buffer.remaining(), MAX_TRANSFER_BYTES));
  }

  private static int skip(ByteBuffer buffer, int transferred) {
    buffer.position(buffer.position() + Math.max(0, transferred));
    return transferred;
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return files.isLocked ? null : real.tryLock(position, size, shared);
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    files.record(Action.WAIT_FOR_LOCK, name);
    files.isLocked = false;
    return real.lock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    files.openFiles.decrementAndGet();
    real.close();
  }

  @Override
  public long size() throws IOException {
    return real.size();
  }

  @Override
  public long position() throws IOException {
    return real.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    real.position(position);
    return this;
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    real.truncate(size);
    return this;
  }

  // FileDisk uses none of the remaining methods.

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long position, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) {
    throw new UnsupportedOperationException();
  }
}
