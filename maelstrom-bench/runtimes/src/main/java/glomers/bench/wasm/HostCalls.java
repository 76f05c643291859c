package glomers.bench.wasm;

import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.SimulatedDisk.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import run.endive.runtime.HostFunction;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmFunctionHandle;
import run.endive.wasi.WasiPreview1;
import run.endive.wasi.WasiPreview1_ModuleFactory;

/**
 * Implements the WASI preview 1 calls. The simulation handles calls that involve time or blocking,
 * and the library handles the rest.
 */
final class HostCalls {

  // WASI error codes.
  private static final int SUCCESS = 0;
  private static final int AGAIN = 6;
  private static final int IO_ERROR = 29;
  private static final int NO_SPACE = 51;
  private static final int INVALID = 28;
  private static final int NO_FILE = 44;
  private static final int NOT_SUPPORTED = 58;
  private static final int NOT_CAPABLE = 76;

  private static final int STDIN = 0;
  private static final int STDERR = 2;
  private static final int NON_BLOCKING = 4;
  private static final int CLOCK_REALTIME = 0;
  private static final int CLOCK_THREAD = 3;

  /** The size of one {@code iovec} of a scatter read. */
  private static final int VECTOR_BYTES = 8;

  private final WasmGuest guest;
  private final Guest.World world;
  private final NodeFiles files;
  private final NodeClock clock;

  /** The flags that the program has set on streams, as WASI's {@code fdflags}. */
  private final int[] flags = new int[STDERR + 1];

  /** The inode of each open file, by descriptor. */
  private final Map<Integer, Long> inodes = new HashMap<>();

  /** The path of each open descriptor, for resolving names relative to a directory. */
  private final Map<Integer, Path> places = new HashMap<>();

  HostCalls(WasmGuest guest, Guest.World world, NodeFiles files) {
    this.guest = guest;
    this.world = world;
    this.files = files;
    this.clock = new NodeClock(world);
  }

  HostFunction[] functions(WasiPreview1 library) {
    return Arrays.stream(WasiPreview1_ModuleFactory.toHostFunctions(library))
        .map(
            each -> new HostFunction(each.module(), each.name(), each.functionType(), handle(each)))
        .toArray(HostFunction[]::new);
  }

  private WasmFunctionHandle handle(HostFunction function) {
    WasmFunctionHandle library = function.handle();
    return switch (function.name()) {
      case "fd_read" -> on(STDIN, STDIN, this::read, library);
      case "fd_write", "fd_pwrite", "fd_allocate", "fd_filestat_set_size" -> onDisk(library);
      case "fd_sync", "fd_datasync" -> own((memory, args) -> sync((int) args[0]));
      case "path_open" -> (instance, args) -> opened(instance, args, library.apply(instance, args));
      case "path_rename" ->
          (instance, args) -> {
            long[] result = library.apply(instance, args);
            return result[0] == NOT_SUPPORTED ? own(this::rename).apply(instance, args) : result;
          };
      // Symbolic links are not supported, because they could lead outside the node's folder.
      case "path_symlink" -> own((memory, args) -> NOT_SUPPORTED);
      case "fd_fdstat_get" ->
          (instance, args) -> {
            long[] result = library.apply(instance, args);
            if (args[0] >= STDIN && args[0] <= STDERR) {
              instance.memory().writeShort((int) args[1] + 2, (short) flags[(int) args[0]]);
            }
            return result;
          };
      case "fd_fdstat_set_flags" ->
          on(
              STDIN,
              STDERR,
              (memory, args) -> {
                flags[(int) args[0]] = (int) args[1];
                return SUCCESS;
              },
              library);
      case "clock_time_get" -> own(this::readClock);
      case "poll_oneoff" -> own(this::poll);
      case "sched_yield" ->
          own((memory, args) -> {
            lookAtClock();
            return SUCCESS;
          });
      default -> library;
    };
  }

  /** A call that the bench implements. It returns a WASI error code. */
  @FunctionalInterface
  private interface Call {
    int answer(Memory memory, long... args);
  }

  private static WasmFunctionHandle own(Call call) {
    return (instance, args) -> new long[] {call.answer(instance.memory(), args)};
  }

  /**
   * Handles a call for a range of standard streams, and delegates other descriptors to the library.
   */
  private static WasmFunctionHandle on(int first, int last, Call call, WasmFunctionHandle library) {
    WasmFunctionHandle own = own(call);
    return (instance, args) ->
        (args[0] >= first && args[0] <= last ? own : library).apply(instance, args);
  }

  // --------------------------------------------------------------------------- streams and files

  private int read(Memory memory, long... args) {
    if (guest.input().available() == 0) {
      if ((flags[STDIN] & NON_BLOCKING) != 0) {
        lookAtClock();
        return AGAIN;
      }
      guest.await(true, WasmGuest.FOREVER);
    }
    int read = 0;
    for (int i = 0; i < (int) args[2]; i++) {
      int vector = (int) args[1] + i * VECTOR_BYTES;
      int room = Math.min(memory.readInt(vector + 4), guest.input().available());
      byte[] bytes = new byte[room];
      read += guest.input().readNBytes(bytes, 0, room);
      memory.write(memory.readInt(vector), bytes);
    }
    memory.writeI32((int) args[3], read);
    return SUCCESS;
  }

  /** Wraps a call that changes a file, so that it fails if the disk is full or broken. */
  private WasmFunctionHandle onDisk(WasmFunctionHandle change) {
    return (instance, args) -> {
      boolean isOnDisk = args[0] > STDERR && files.areKept();
      return switch (isOnDisk ? world.disk().onChange() : State.WELL) {
        case WELL -> change.apply(instance, args);
        case FULL -> new long[] {NO_SPACE};
        case FAILING -> new long[] {IO_ERROR};
      };
    };
  }

  private long[] opened(Instance instance, long[] args, long... result) {
    if (result[0] == SUCCESS) {
      Memory memory = instance.memory();
      Path file = file(memory, args[0], args[2], args[3]);
      int descriptor = memory.readInt((int) args[8]);
      places.put(descriptor, file);
      inodes.put(descriptor, NodeFiles.inode(file));
    }
    return result;
  }

  private Path file(Memory memory, long folderDescriptor, long nameAddress, long nameBytes) {
    String name = memory.readString((int) nameAddress, (int) nameBytes);
    Path folder = places.getOrDefault((int) folderDescriptor, files.folder());
    return folder.resolve(name.replaceFirst("^/+", "")).normalize();
  }

  /**
   * Renames a file. The library's implementation cannot be used, because it requests move options
   * that the host file system does not support.
   */
  private int rename(Memory memory, long... args) {
    Path from = file(memory, args[0], args[1], args[2]);
    Path to = file(memory, args[3], args[4], args[5]);
    if (!from.startsWith(files.folder()) || !to.startsWith(files.folder())) {
      return NOT_CAPABLE;
    }
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      return SUCCESS;
    } catch (NoSuchFileException e) {
      return NO_FILE;
    } catch (IOException e) {
      return IO_ERROR;
    }
  }

  /** Blocks for the duration of a sync, after which the whole file is durable. */
  private int sync(int descriptor) {
    if (files.areKept()) {
      guest.await(false, clock.nanoTime() + world.disk().syncNanos());
      if (inodes.containsKey(descriptor)) {
        files.synced(inodes.get(descriptor));
      }
    }
    return SUCCESS;
  }

  // ---------------------------------------------------------------------------- time and waiting

  /**
   * Reads the clock. Each read advances the node's time, and repeated reads eventually make the
   * node yield to other nodes.
   */
  private void lookAtClock() {
    clock.look();
    if (clock.isTooFarAhead()) {
      guest.await(false, clock.nanoTime());
    }
  }

  /** Resets the detection of busy-waiting on the clock. */
  void somethingHappened() {
    clock.somethingHappened();
  }

  private int readClock(Memory memory, long... args) {
    if (args[0] < CLOCK_REALTIME || args[0] > CLOCK_THREAD) {
      return INVALID;
    }
    lookAtClock();
    long nanos = clock.nanoTime() + offsetNanos(args[0]);
    memory.writeLong(
        (int) args[2], args[0] == CLOCK_REALTIME ? world.clock().rounded(nanos) : nanos);
    return SUCCESS;
  }

  /** Returns the offset from the monotonic clock to the given clock. */
  private long offsetNanos(long clockId) {
    return clockId == CLOCK_REALTIME ? world.wallClockNanos() - world.nanoTime() : 0;
  }

  private static final int SUBSCRIPTION_BYTES = 48;
  private static final int EVENT_BYTES = 32;
  private static final int TYPE_CLOCK = 0;
  private static final int TYPE_READ = 1;
  private static final int ABSOLUTE = 1;

  /**
   * One event to wait for.
   *
   * @param type the WASI event type: a clock deadline, a readable descriptor or a writable
   *     descriptor
   * @param dueNanos the deadline on {@link NodeClock#nanoTime}'s clock; 0 if it is always ready
   */
  private record Subscription(long userData, int type, boolean isForInput, long dueNanos) {}

  private Subscription subscription(Memory memory, int address) {
    long userData = memory.readLong(address);
    int type = memory.read(address + 8);
    int subject = memory.readInt(address + 16);
    if (type != TYPE_CLOCK) {
      boolean isForInput = type == TYPE_READ && subject == STDIN;
      return new Subscription(userData, type, isForInput, isForInput ? WasmGuest.FOREVER : 0);
    }
    long timeout = memory.readLong(address + 24);
    boolean isAbsolute = (memory.readInt(address + 40) & ABSOLUTE) != 0;
    long originNanos = isAbsolute ? -offsetNanos(subject) : clock.nanoTime();
    long dueNanos = originNanos + timeout;
    // The timeout is unsigned, and may overflow.
    boolean isForEver = timeout < 0 || (timeout > 0 && dueNanos < originNanos);
    return new Subscription(userData, type, false, isForEver ? WasmGuest.FOREVER : dueNanos);
  }

  private boolean isReady(Subscription wanted) {
    return wanted.isForInput ? guest.input().available() > 0 : wanted.dueNanos <= clock.nanoTime();
  }

  /** Waits for input on STDIN or for the earliest deadline. */
  private int poll(Memory memory, long... args) {
    if ((int) args[2] <= 0) {
      return INVALID;
    }
    clock.look(); // otherwise, a non-blocking poll loop would never end
    List<Subscription> all =
        IntStream.range(0, (int) args[2])
            .mapToObj(i -> subscription(memory, (int) args[0] + i * SUBSCRIPTION_BYTES))
            .toList();
    boolean isAnyReady = all.stream().anyMatch(this::isReady);
    if (!isAnyReady || clock.isTooFarAhead()) {
      guest.await(
          all.stream().anyMatch(wanted -> wanted.isForInput && !isReady(wanted)),
          isAnyReady
              ? clock.nanoTime()
              : all.stream().mapToLong(Subscription::dueNanos).min().getAsLong());
    }
    int events = 0;
    for (Subscription wanted : all) {
      if (isReady(wanted)) {
        int address = (int) args[1] + EVENT_BYTES * events++;
        long size = wanted.isForInput ? guest.input().available() : 1;
        memory.writeLong(address, wanted.userData);
        memory.writeLong(address + 8, (long) wanted.type << 16);
        memory.writeLong(address + 16, wanted.type == TYPE_CLOCK ? 0 : size);
        memory.writeLong(address + 24, 0L);
      }
    }
    memory.writeI32((int) args[3], events);
    return SUCCESS;
  }
}
