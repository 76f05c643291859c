package glomers.bench.project;

import glomers.bench.suite.Course;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of the course's six numbered challenges, with the patterns that identify it in names and in
 * source code.
 */
enum Topic {
  ECHO("echo(er|ing|server)?", "echo_?ok"),
  UNIQUE_IDS("uniq\\w*|u?uids?|guids?|ids?|idgen\\w*|generate", "generate_?ok"),
  BROADCAST("\\w*broadcast\\w*|bcast", "broadcast_?ok", "topology"),
  COUNTER("\\w*count(ers?)?", "add_?ok", "delta"),
  KAFKA("\\w*kafka\\w*|logs?", "poll_?ok"),
  TRANSACTIONS("txn?s?|\\w*transactions?", "txn_?ok");

  private final Pattern word;
  private final List<Pattern> protocol;

  /**
   * @param word matches a word that names the topic
   * @param protocol the identifiers that the source code of every solution contains
   */
  Topic(String word, String... protocol) {
    this.word = Pattern.compile(word);
    this.protocol = Stream.of(protocol).map(Pattern::compile).toList();
  }

  /** Returns the topic of a challenge such as {@code 3c}, or of a number such as {@code 3}. */
  static Topic of(String challenge) {
    return values()[challenge.charAt(0) - '1'];
  }

  /** Returns the topic's challenges, such as 5a, 5b and 5c. */
  List<String> challenges() {
    return Course.challenges().stream().filter(challenge -> of(challenge) == this).toList();
  }

  boolean isNamedBy(String lowerCaseWord) {
    return word.matcher(lowerCaseWord).matches();
  }

  boolean isHandledBy(String lowerCaseSource) {
    return protocol.stream().allMatch(identifier -> identifier.matcher(lowerCaseSource).find());
  }
}
