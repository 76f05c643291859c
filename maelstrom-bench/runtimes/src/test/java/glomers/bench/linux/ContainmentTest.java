package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.program.EnabledIfTracingWorks;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that {@code outside.c} cannot affect files or a process that the test itself created. */
@EnabledIfTracingWorks
@Tag("integration")
final class ContainmentTest {

  private static Path program;

  @BeforeAll
  static void build(@TempDir Path folder) throws Exception {
    program = NativePrograms.buildC(folder, "outside.c");
  }

  /**
   * Returns each file's metadata. Any change to a file's content or attributes changes its ctime.
   */
  private static List<String> describe(Path folder) throws IOException {
    List<String> descriptions = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted().toList()) {
        descriptions.add(
            file
                + " "
                + Files.readAttributes(
                    file, "unix:ctime,ino,size,lastModifiedTime", LinkOption.NOFOLLOW_LINKS));
      }
    }
    return descriptions;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "moved-directory   | unlinkat(data, \"file\", 0) = 0",
        "removed-directory | unlinkat(data, \"file\", 0) = -1",
        "file-flags        | FS_IOC_SETFLAGS, &flags) = -1",
        "trailing-slash    | AT_SYMLINK_NOFOLLOW) = 0",
        "core-file         | rlim_max > 1 = 0",
        "limit             | NULL) = -1",
        "io-signal         | F_SETOWN, pid) = -1"
      })
  void a_node_cannot_affect_the_host_with_or_without_landlock(
      String attempt, String observation, @TempDir Path temporary) throws Exception {
    Path folder = temporary.toRealPath();
    for (String name : List.of("data/file", "other/file", "core")) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name);
    }
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("other"));
    List<String> before = describe(folder);
    Process bystander = new ProcessBuilder("cat").start();
    try {
      Path limits = Path.of("/proc/" + bystander.pid() + "/limits");
      String limitsBefore = Files.readString(limits);
      Callable<List<String>> run =
          () -> NativePrograms.simulate(program, attempt, folder.toString(), "" + bystander.pid());
      assertThat(run.call())
          .isEqualTo(
              NativePrograms.whileFailing(Syscall.LANDLOCK_CREATE_RULESET, 0, 0, Errno.ENOSYS, run))
          .anyMatch(line -> line.endsWith(observation))
          .noneMatch(line -> line.endsWith("\"other/file\", F_OK) = -1"))
          .endsWith("done");
      assertThat(describe(folder)).isEqualTo(before);
      assertThat(limits).content().isEqualTo(limitsBefore);
    } finally {
      bystander.getOutputStream().close();
    }
    assertThat(bystander.waitFor()).as("the bystander's exit status").isZero();
  }

  @Test
  void landlock_permits_changes_only_in_the_folder_of_the_node(@TempDir Path folder)
      throws Exception {
    assumeTrue(
        Kernel.ofThread().call(Syscall.LANDLOCK_CREATE_RULESET, 0, 0, 1) >= 2,
        "the kernel has no Landlock");
    Path own = Files.createDirectory(folder.resolve("own"));
    Path other = Files.writeString(folder.resolve("other"), "unchanged");
    NativePrograms.inNewThread(
        new FutureTask<>(() -> {
          Kernel.ofThread().call(Syscall.PRCTL, 38, 1, 0); // PR_SET_NO_NEW_PRIVS
          Landlock.restrictThread(Kernel.ofThread(), List.of(own));
          assertThatThrownBy(() -> Files.writeString(other, ""))
              .isInstanceOf(AccessDeniedException.class);
          assertThatThrownBy(() -> Files.delete(other)).isInstanceOf(AccessDeniedException.class);
          return Files.writeString(own.resolve("file"), "new");
        }));
    assertThat(other).hasContent("unchanged");
    assertThat(own.resolve("file")).hasContent("new");
  }
}
