package glomers.bench.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.node.origin.OwnCode;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the standard packages that {@link OwnCode} knows with those of the installed Go. */
@Tag("integration")
final class GoStandardLibraryTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "/toolchain/of/another/machine/src/"})
  void no_standard_package_counts_as_the_code_of_a_program(String root) throws IOException {
    HostTools.assumeInstalled("go");
    List<String> packages =
        TestPrograms.output(new ProcessBuilder("go", "list", "std")).lines().toList();

    assertThat(packages)
        .contains("fmt")
        .filteredOn(path -> OwnCode.contains(new Frame(root + path + "/file.go", 1, path + ".Run")))
        .isEmpty();
  }
}
