package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardCopyOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Forwards to the real file system, and records the operations that decide what survives a power
 * failure. Reading the files back could not reveal a missing sync.
 */
final class RecordingFileSystem extends FileSystem {

  enum Action {
    WRITE,
    SYNC,
    RENAME,
    WAIT_FOR_LOCK,
    OUTPUT
  }

  /** An action on a file, whose name is relative to the root. */
  record Event(Action action, String name) {}

  /** If set, every sync fails. */
  volatile boolean isBroken;

  /** If set, the next attempt to lock a file finds it locked by another process. */
  volatile boolean isLocked;

  /** Is called before each write, and after each other action. */
  volatile Consumer<Event> observer = _ -> {};

  final AtomicInteger openFiles = new AtomicInteger();

  private final Path root;
  private final Provider provider = new Provider();
  private final List<Event> events = new ArrayList<>();

  /** Creates a file system in which only {@code root} and its contents are writable. */
  RecordingFileSystem(Path root) {
    this.root = root;
  }

  /** Records an event. Consecutive writes to one file count as one. */
  synchronized void record(Action action, String name) {
    Event event = new Event(action, name);
    observer.accept(event);
    if (action != Action.WRITE || events.isEmpty() || !events.getLast().equals(event)) {
      events.add(event);
    }
  }

  synchronized List<Event> takeEvents() {
    List<Event> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  @Override
  public Path getPath(String first, String... more) {
    return wrap(root.resolve(first, more));
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  private Path wrap(Path real) {
    InvocationHandler forward =
        (_, method, arguments) ->
            switch (method.invoke(real, arguments)) {
              case Path path -> wrap(path);
              case FileSystem _ -> this;
              case null -> null;
              case Object other -> other;
            };
    return (Path)
        Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Path.class}, forward);
  }

  private static Path unwrap(Path path) {
    return path.toFile().toPath();
  }

  private String nameOf(Path path) {
    return root.relativize(unwrap(path)).toString();
  }

  private final class Provider extends FileSystemProvider {
    @Override
    public FileChannel newFileChannel(
        Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
        throws IOException {
      return new RecordingChannel(
          RecordingFileSystem.this, nameOf(path), FileChannel.open(unwrap(path), options));
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
      assertThat(options).contains(StandardCopyOption.ATOMIC_MOVE);
      Files.move(unwrap(source), unwrap(target), options);
      record(Action.RENAME, nameOf(source));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
      if (!unwrap(path).startsWith(root)) {
        throw new AccessDeniedException(path.toString());
      }
      root.getFileSystem().provider().checkAccess(unwrap(path), modes);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
      Files.createDirectory(unwrap(path));
    }

    @Override
    public void delete(Path path) throws IOException {
      Files.delete(unwrap(path));
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
        Path path, Class<A> type, LinkOption... options) throws IOException {
      return Files.readAttributes(unwrap(path), type, options);
    }

    // FileDisk uses none of the remaining methods in this file.

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getScheme() {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SeekableByteChannel newByteChannel(
        Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
        Path path, DirectoryStream.Filter<? super Path> filter) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSameFile(Path one, Path other) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isHidden(Path path) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileStore getFileStore(Path path) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(
        Path path, Class<V> type, LinkOption... options) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) {
      throw new UnsupportedOperationException();
    }
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isOpen() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isReadOnly() {
    throw new UnsupportedOperationException();
  }

  @Override
  public String getSeparator() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    throw new UnsupportedOperationException();
  }

  @Override
  public PathMatcher getPathMatcher(String pattern) {
    throw new UnsupportedOperationException();
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    throw new UnsupportedOperationException();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException();
  }
}
