package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/**
 * {@link RaftNode} with one of its decisions taken wrongly, and all the others as they should be:
 * its source, or that of {@link Membership}, with one place changed.
 */
enum BrokenRule {

  /** A leader acknowledges a message when it has it itself. */
  COMMITS_EARLY("Log.reachedByMajority(ends.build())", "log.end()"),

  /** A majority of copies settles an entry of an earlier epoch, too. */
  SETTLES_EARLIER_EPOCHS("log.positionAt(reached).epoch() == epoch", "true"),

  /** A follower shows all that it has, not only what is committed. */
  SHOWS_THE_UNCOMMITTED("Math.min(matched, news.highWaterMark())", "matched"),

  /** The leader does not look whether the log holds an append already. */
  STORES_RETRIES("log.find(append).isEmpty()", "true"),

  /** One vote less than a majority makes a leader. */
  LEADS_BY_A_MINORITY("isUnanimous || 2 * counted > all", "isUnanimous || 2 * counted + 2 > all"),

  /** A voter does not ask how far the candidate's log goes. */
  VOTES_FOR_ANY_LOG("request.end().compareTo(log.endPosition())", "1"),

  /** A voter votes for whoever asks, in one epoch for several. */
  VOTES_TWICE("boolean isFree = ", "boolean isFree = true || "),

  /** A leader that hears of a newer epoch takes over its number, and leads on. */
  LEADS_ON("becomeFollower(NOBODY);", "becomeFollower(leader);"),

  /** A node obeys a leader of an epoch that it knows to be over. */
  OBEYS_FORMER_LEADERS("if (news.epoch() == epoch)", "if (news.epoch() <= epoch)"),

  /** A follower takes entries without looking at what comes before them. */
  TAKES_WHAT_DOES_NOT_FIT("log.has(news.from())", "news.from().offset() <= log.end()"),

  /** A follower keeps what it has, whatever the leader has there. */
  KEEPS_ITS_TAIL("!missing.isEmpty()", "end - missing.size() == log.end()"),

  /** Nodes that have forgotten everything count in a majority. */
  COUNTS_THE_FORGETFUL("nodes.contains(voter)", "log.end() > 0 && !voter.isEmpty()"),

  /** A node that has forgotten everything counts as soon as the leader has its name. */
  COUNTS_WHO_IS_NOT_COMMITTED(
      "long known = Math.max(log.highWaterMark(), ", "long known = Math.max(log.end(), "),

  /** A log begins when a majority of the nodes know of none. */
  BEGINS_WITH_A_MAJORITY(
      "voters.size() == all && (isFresh()", "2 * voters.size() > all && (isFresh()"),

  /** All together elect a leader, though most have forgotten the log. */
  ELECTS_THOUGH_MOST_FORGOT("2 * counted == all", "counted > 0"),

  /** A node with a disk forgets whom it voted for when it is killed. */
  FORGETS_ITS_VOTE("this::restore);", "this::restore);\n    votedFor = NOBODY;");

  private static final Path SOURCES = Path.of("src/main/java/glomers/kafka");
  private static final Path FOLDER = Path.of("target/broken-rules");

  private final String right;
  private final String wrong;
  private NodeProgram<?, ?> program;

  BrokenRule(String right, String wrong) {
    this.right = right;
    this.wrong = wrong;
  }

  /** The program whose last step breaks the rule. */
  synchronized NodeProgram<?, ?> program() {
    if (program == null) {
      try {
        program = compile();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    }
    return program;
  }

  private NodeProgram<?, ?> compile() throws IOException, ReflectiveOperationException {
    String membership = Files.readString(SOURCES.resolve("Membership.java"));
    String raft = Files.readString(SOURCES.resolve("RaftNode.java"));
    assertThat((raft + membership).split(java.util.regex.Pattern.quote(right), -1))
        .as("the rule is in one place: " + right)
        .hasSize(2);
    String name = raft.contains(right) ? "RaftNode.java" : "Membership.java";
    String source = raft.contains(right) ? raft : membership;
    Path folder = Files.createTempDirectory(Files.createDirectories(FOLDER), name());
    Path changed = Files.writeString(folder.resolve(name), source.replace(right, wrong));
    String[] command = {"-nowarn", "-proc:none", "-d", folder.toString(), changed.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, command)).isZero();
    Class<?> main = new Loader(folder.toUri().toURL()).loadClass(KafkaProgram.class.getName());
    return Nodes.programOf(
        commandLine -> main.getMethod("main", String[].class).invoke(null, (Object) commandLine));
  }

  /** Loads the log's classes anew: those in the folder take the place of the right ones. */
  private static final class Loader extends URLClassLoader {
    Loader(URL folder) {
      super(
          new URL[] {folder, RaftNode.class.getProtectionDomain().getCodeSource().getLocation()},
          BrokenRule.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      synchronized (getClassLoadingLock(name)) {
        boolean isOfTheLog = name.startsWith("glomers.kafka.");
        Class<?> loaded = findLoadedClass(name);
        return loaded != null
            ? loaded
            : isOfTheLog ? findClass(name) : super.loadClass(name, resolve);
      }
    }
  }
}
