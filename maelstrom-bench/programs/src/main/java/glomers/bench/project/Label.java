package glomers.bench.project;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The challenges that a program's name refers to.
 *
 * @param topic the topic that the name refers to, by a word or by a number
 * @param parts the specific challenges that the name refers to; empty if it names only the topic
 */
record Label(Topic topic, List<String> parts) {

  /** Matches {@code 3c}, {@code ch03c}, {@code 3-c}, {@code 5c2}, {@code 3de} and {@code 1echo}. */
  private static final Pattern NUMBER =
      Pattern.compile("(?<![0-9])(?<!\\bv )0*([1-6])(?![0-9])(?: (?:part )?(a?b?c?d?e?)\\b)?");

  /** Matches the letters in {@code broadcast-c} and {@code transactions_ab}. */
  private static final Pattern LETTERS = Pattern.compile("\\b(?=[a-e])a?b?c?d?e?\\b");

  /** The workloads of Maelstrom's own tutorial, which share message types with the course. */
  private static final Pattern OTHER_WORKLOAD =
      Pattern.compile("\\b(datomic|list append|g ?set|pn ?counter)\\b");

  private static final Pattern RETIRED =
      Pattern.compile("\\b(archived?|old|backup|deprecated|obsolete|abandoned)\\b");

  /** The words in the titles of the challenges. The first matching entry is used. */
  private static final List<Title> TITLES =
      List.of(
          new Title("efficien\\w* .*\\b(2|ii|two)\\b", "3e"),
          new Title("efficien\\w* .*\\b(1|i|one)\\b", "3d"),
          new Title("efficien", "3d", "3e", "5c"),
          new Title("fault", "3c"),
          new Title("single", "3a", "5a", "6a"),
          new Title("uncommit", "6b"),
          new Title("commit", "6c"),
          new Title("multi", "3b", "5b"));

  private record Title(Pattern words, List<String> challenges) {
    Title(String words, String... challenges) {
      this(Pattern.compile(words), List.of(challenges));
    }
  }

  /** Returns whether a name refers to a workload that is not part of the course. */
  static boolean namesOtherWorkload(String name) {
    return OTHER_WORKLOAD.matcher(words(name)).find();
  }

  /** Returns whether a name marks a program as superseded. */
  static boolean isRetired(String name) {
    return RETIRED.matcher(words(name)).find();
  }

  /**
   * Parses a name such as {@code cmd/03c-fault-tolerant}.
   *
   * @param handled the topics whose message types appear in the program's source. They take
   *     precedence over a number in the name, which may be just the directory's position in a
   *     sequence.
   */
  static Optional<Label> of(String name, Set<Topic> handled) {
    String words = words(name);
    Optional<Topic> named = topicByWord(words, handled);
    Optional<Topic> numbered =
        NUMBER
            .matcher(words)
            .results()
            .map(number -> Topic.of(number.group(1)))
            .filter(topic -> handled.isEmpty() || handled.contains(topic))
            .findFirst();
    return named
        .or(() -> numbered)
        .or(() -> handled.size() == 1 ? handled.stream().findFirst() : Optional.empty())
        .map(topic -> new Label(topic, parts(topic, words)))
        .filter(label -> named.isPresent() || numbered.isPresent() || !label.parts.isEmpty());
  }

  /** Splits a name at punctuation, in camel case, and between letters and digits. */
  private static String words(String name) {
    return name.replaceAll("(?<=^|/)[cC](?=\\d)", "") // "c3" abbreviates challenge 3, not part c
        .replaceAll("(?<=[a-z])(?=[A-Z])|(?<=\\D)(?=\\d)|(?<=\\d)(?=\\D)", " ")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", " ")
        .strip();
  }

  /**
   * Returns the topic that the words refer to. If there are several, it prefers a topic that the
   * source code confirms, and otherwise uses the last one.
   */
  private static Optional<Topic> topicByWord(String words, Set<Topic> handled) {
    List<Topic> topics =
        List.of(words.split(" ")).reversed().stream()
            .flatMap(word -> Stream.of(Topic.values()).filter(topic -> topic.isNamedBy(word)))
            .toList();
    return topics.stream()
        .filter(handled::contains)
        .findFirst()
        .or(() -> topics.stream().findFirst());
  }

  private static List<String> parts(Topic topic, String words) {
    List<String> challenges = topic.challenges();
    if (challenges.size() == 1) {
      return List.of(); // otherwise "4-counter" would be a better match than "counter"
    }
    StringBuilder letters = new StringBuilder();
    for (Matcher number = NUMBER.matcher(words); number.find(); ) {
      if (Topic.of(number.group(1)) == topic && number.group(2) != null) {
        letters.append(number.group(2));
      }
    }
    if (letters.isEmpty()) {
      LETTERS.matcher(words).results().forEach(match -> letters.append(match.group()));
    }
    List<String> lettered =
        challenges.stream().filter(part -> letters.indexOf(part.substring(1)) >= 0).toList();
    if (!lettered.isEmpty()) {
      return lettered;
    }
    return TITLES.stream()
        .filter(title -> title.words.matcher(words).find())
        .map(title -> title.challenges.stream().filter(challenges::contains).toList())
        .filter(parts -> !parts.isEmpty())
        .findFirst()
        .orElse(List.of());
  }
}
