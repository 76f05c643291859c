package glomers.bench.project;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A program, with the evidence about which challenges it solves.
 *
 * @param label the challenges that the program's name refers to
 * @param handled the topics whose replies its source code mentions
 * @param received the topics whose requests its own source code mentions
 * @param speaksProtocol whether the source code shows that it is a node, whatever its name
 * @param isRetired whether its name marks it as superseded
 */
record Candidate(
    Program program,
    Optional<Label> label,
    Set<Topic> handled,
    Set<Topic> received,
    boolean speaksProtocol,
    boolean isRetired) {

  private static final Pattern LIST_APPEND = Pattern.compile("[\"']append[\"']");
  private static final Pattern REGISTER_WRITE = Pattern.compile("[\"']w[\"']");
  private static final Pattern CAS = Pattern.compile("(?i)cas_?ok\\b|[\"']cas[\"']");

  /** A field of the course's requests. Excludes the error txn-conflict, which any node may name. */
  private static final Pattern COURSE_FIELD =
      Pattern.compile("(?i)\\b(delta|offsets|txn(?!.conflict))\\b");

  /** How well a program matches a challenge, from worst to best. */
  enum Match {
    NONE,
    /** The name refers to another part of the same topic. */
    OTHER_PART,
    /** The source code mentions the topic's request, but not its reply. */
    REQUEST,
    /** The source code mentions the topic's messages. */
    MESSAGES,
    /** The name refers to the topic. */
    TOPIC,
    /** The name refers to this exact challenge. */
    PART
  }

  /** Collects the evidence for a program with a name such as {@code cmd/3c}. */
  static Candidate of(Program program, String name) {
    boolean isRetired = Label.isRetired(name);
    boolean isNode =
        Stream.concat(program.sources().stream(), program.librarySources().stream())
            .anyMatch(SourceTree::mentionsProtocol);
    if (Label.namesOtherWorkload(name)) {
      return new Candidate(program, Optional.empty(), Set.of(), Set.of(), isNode, isRetired);
    }
    String source = lowerCaseText(program.sources());
    Set<Topic> own = topicsIn(source, Topic::isHandledBy);
    // Any tool may contain a word such as "generate".
    Set<Topic> received = isNode ? topicsIn(source, Topic::isReceivedBy) : Set.of();
    Optional<Label> label = Label.of(name, own);
    if (!own.isEmpty()) {
      // Ignore a name that contradicts the source code, such as "echo" for a broadcast node.
      Optional<Label> confirmed =
          label.filter(it -> own.contains(it.topic()) || received.contains(it.topic()));
      return new Candidate(program, confirmed, own, received, isNode, isRetired);
    }
    // A shared library may define the messages of all topics, so use it only if neither the name
    // nor the program's own source identifies a topic.
    Set<Topic> shared = label.isPresent() ? Set.of() : topicsOfLibrary(program);
    return new Candidate(program, label, shared, received, isNode, isRetired);
  }

  /** Resorts to unit tests, because a library that appends {@code _ok} to a type names no reply. */
  private static Set<Topic> topicsOfLibrary(Program program) {
    String code = code(program.librarySources());
    Set<Topic> topics = topicsIn(lowerCaseWithoutTests(code), Topic::isHandledBy);
    return topics.isEmpty() ? topicsIn(code.toLowerCase(Locale.ROOT), Topic::isHandledBy) : topics;
  }

  /**
   * Adds the topics that have a file of their own among the program's imports. That is evidence
   * only if no other program shares those files. A file with several topics may merely define
   * messages. So may any file, if the program is named after a challenge and never refers to that
   * file.
   */
  Candidate withImportedTopics() {
    Set<Topic> topics = EnumSet.noneOf(Topic.class);
    topics.addAll(handled);
    String own = lowerCaseCode(program.sources());
    program.importedSources().stream()
        .filter(program::mayRun)
        .filter(file -> label.isEmpty() || namesModule(own, file))
        .map(file -> topicsIn(lowerCaseCode(List.of(file)), Topic::isHandledBy))
        .filter(ofFile -> ofFile.size() == 1)
        .forEach(topics::addAll);
    return new Candidate(program, label, topics, received, speaksProtocol, isRetired);
  }

  private static boolean namesModule(String lowerCaseCode, Path file) {
    String name = Pattern.quote(Imports.moduleName(file).toLowerCase(Locale.ROOT));
    return Pattern.compile("(?<!\\w)" + name + "(?!\\w)").matcher(lowerCaseCode).find();
  }

  /** Returns whether the program's library mentions the messages of a challenge, even in a test. */
  boolean hasLibraryFor(String challenge) {
    String source = SourceTree.text(program.importedSources()).toLowerCase(Locale.ROOT);
    return topicsIn(source, Topic::isHandledBy).contains(Topic.of(challenge))
        || topicsIn(source, Topic::isReceivedBy).contains(Topic.of(challenge));
  }

  private static String code(List<Path> files) {
    return files.stream().map(Comments::removedFrom).collect(Collectors.joining("\n"));
  }

  private static String lowerCaseCode(List<Path> files) {
    return lowerCaseWithoutTests(code(files));
  }

  private static String lowerCaseText(List<Path> files) {
    return lowerCaseWithoutTests(SourceTree.text(files));
  }

  private static String lowerCaseWithoutTests(String source) {
    return UnitTests.removedFrom(source).toLowerCase(Locale.ROOT);
  }

  private static Set<Topic> topicsIn(String source, BiPredicate<Topic, String> isMentioned) {
    Set<Topic> topics = EnumSet.allOf(Topic.class);
    topics.removeIf(topic -> !isMentioned.test(topic, source));
    // Maelstrom's list-append workload has the same messages as challenge 6, but never writes.
    if (LIST_APPEND.matcher(source).find() && !REGISTER_WRITE.matcher(source).find()) {
      topics.remove(Topic.TRANSACTIONS);
    }
    return topics;
  }

  /**
   * Returns whether the program seems to solve Maelstrom's lin-kv workload. A solution of challenge
   * 4, 5 or 6 may mention {@code cas} too, but it also reads a field of that challenge's requests.
   */
  boolean isKeyValueStore() {
    return mentions(program.sources(), CAS)
        && !mentions(program.sources(), COURSE_FIELD)
        && !mentions(program.librarySources(), COURSE_FIELD);
  }

  private static boolean mentions(List<Path> files, Pattern pattern) {
    return files.stream().anyMatch(file -> SourceTree.hasCode(file, pattern));
  }

  /** Returns whether the program is a generator or tool that its toolchain does not build. */
  boolean isBuildHelper() {
    return program.isExcludedFromBuild() && !speaksProtocol;
  }

  /** Returns the candidates that their toolchain does not rank below another of them. */
  static List<Candidate> preferred(List<Candidate> equals) {
    return equals.stream()
        .filter(it -> equals.stream().noneMatch(other -> it.program.yieldsTo(other.program)))
        .toList();
  }

  /** Returns whether neither the name nor the source code points to any challenge. */
  boolean isBlank() {
    return label.isEmpty() && handled.isEmpty();
  }

  /**
   * Returns whether the program's own source mentions only other topics than its name does. A
   * shared library can confirm the name, but cannot contradict it.
   */
  boolean contradictsName() {
    Set<Topic> own = topicsIn(lowerCaseText(program.sources()), Topic::isMentionedBy);
    return label
        .map(Label::topic)
        .filter(topic -> !own.isEmpty() && !own.contains(topic))
        .filter(topic -> !topic.isMentionedBy(lowerCaseText(program.librarySources())))
        .isPresent();
  }

  Match match(String challenge) {
    Topic topic = Topic.of(challenge);
    if (label.isEmpty() || label.get().topic() != topic) {
      if (handled.contains(topic)) {
        return Match.MESSAGES;
      }
      return received.contains(topic) ? Match.REQUEST : Match.NONE;
    }
    List<String> parts = label.get().parts();
    return parts.isEmpty()
        ? Match.TOPIC
        : parts.contains(challenge) ? Match.PART : Match.OTHER_PART;
  }
}
