package glomers.bench.project;

import glomers.bench.flag.ShellWords;
import glomers.bench.project.Candidate.Match;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Weighs the names and messages of programs against the repository's own test commands.
 *
 * <p>A test command decides between equally good matches, and outweighs the messages. A program
 * that is named after 3b is normally not chosen for 3c. A script is found only if it or its imports
 * mention the protocol, and its entry point is recognized.
 *
 * <p>If the root directory is itself the program, as a Go or Cargo package can be, its name counts
 * too. That name, such as {@code solutions-2}, is ignored if the source mentions only the requests
 * of other challenges.
 *
 * @param tested the programs that each command may test
 */
record CandidateRanking(
    Path root, List<Candidate> candidates, Map<TestLine, List<Program>> tested) {

  /** Matches the test commands of a repository to the candidates. */
  static CandidateRanking in(Path root, List<Candidate> found, List<TestLine> lines) {
    List<Candidate> candidates = found.stream().filter(it -> !it.isBuildHelper()).toList();
    List<Program> programs = candidates.stream().map(Candidate::program).toList();
    Map<TestLine, List<Program>> tested = new LinkedHashMap<>();
    lines.forEach(line -> tested.put(line, line.programsAmong(programs, root)));
    return new CandidateRanking(root, candidates, tested);
  }

  /**
   * Returns the best matches for a challenge. If a test command and a name point to different
   * programs, it returns both, so that the user decides.
   */
  List<Choice> best(String challenge) {
    List<Candidate> current = candidates.stream().filter(it -> !it.isRetired()).toList();
    List<Choice> choices = bestOf(challenge, current);
    if (!choices.isEmpty()) {
      return choices;
    }
    // Beside a current solution of another part, a retired program must be named after this part.
    boolean isSuperseded = current.stream().anyMatch(it -> it.match(challenge) != Match.NONE);
    return bestOf(
        challenge,
        candidates.stream()
            .filter(it -> !isSuperseded || it.match(challenge) == Match.PART)
            .toList());
  }

  private List<Choice> bestOf(String challenge, List<Candidate> candidates) {
    Match best =
        candidates.stream()
            .map(candidate -> candidate.match(challenge))
            .max(Comparator.naturalOrder())
            .orElse(Match.NONE);
    List<Candidate> matching =
        candidates.stream()
            .filter(it -> it.match(challenge) == best && best.compareTo(Match.REQUEST) >= 0)
            .toList();
    List<Candidate> documented =
        candidates.stream().filter(it -> !linesAbout(it, challenge).isEmpty()).toList();
    List<Candidate> agreed = matching.stream().filter(documented::contains).toList();
    List<Candidate> chosen;
    if (documented.isEmpty()) {
      List<Candidate> preferred = Candidate.preferred(matching);
      chosen = best == Match.PART ? preferred : withLaterVersions(preferred, challenge, candidates);
    } else if (best.compareTo(Match.MESSAGES) <= 0) {
      chosen = Candidate.preferred(documented);
    } else if (agreed.isEmpty()) {
      chosen = Stream.concat(documented.stream(), matching.stream()).toList();
    } else {
      chosen = Candidate.preferred(agreed);
    }
    return chosen.stream().map(candidate -> choice(candidate, challenge)).toList();
  }

  /**
   * Adds the programs that may have superseded the matches. Beside {@code kafka-5b}, a program
   * named {@code kafka} is probably the solution of 5a and not of 5c, unless another is named after
   * 5a.
   */
  private static List<Candidate> withLaterVersions(
      List<Candidate> matching, String challenge, List<Candidate> candidates) {
    List<String> earlier =
        Topic.of(challenge).challenges().stream().takeWhile(id -> !id.equals(challenge)).toList();
    List<List<Candidate>> byPart =
        earlier.stream()
            .map(id -> candidates.stream().filter(it -> it.match(id) == Match.PART).toList())
            .toList();
    if (matching.isEmpty() || byPart.isEmpty() || !byPart.getFirst().isEmpty()) {
      return matching;
    }
    return Stream.concat(matching.stream(), byPart.stream().flatMap(List::stream))
        .distinct()
        .toList();
  }

  /** Returns the commands that test a program on a challenge, and that its source code supports. */
  private List<TestLine> linesAbout(Candidate candidate, String challenge) {
    Match match = candidate.match(challenge);
    if (match == Match.NONE && !candidate.isBlank()) {
      return List.of(); // the program has moved on to another challenge
    }
    return tested.keySet().stream()
        .filter(line -> line.challenges().contains(challenge))
        .filter(line -> tested.get(line).contains(candidate.program()))
        // 3d and 3e have the same command. For a program named 3d, that command is about 3d.
        .filter(line ->
            match != Match.OTHER_PART
                || tested.get(line).size() == 1
                    && line.challenges().stream()
                        .noneMatch(id -> candidate.match(id) == Match.PART))
        .toList();
  }

  private Choice choice(Candidate candidate, String challenge) {
    List<TestLine> lines = linesAbout(candidate, challenge);
    String reason;
    if (lines.isEmpty()) {
      boolean isNamed = candidate.match(challenge).compareTo(Match.MESSAGES) > 0;
      reason = isNamed ? "chosen by its name" : "chosen by the messages that it handles";
    } else {
      TestLine line = lines.getFirst();
      reason = line.asReason(root);
      reason +=
          line.startScript(candidate.program(), root)
              .map(it -> " through " + root.relativize(it))
              .orElse("");
      if (lines.stream().noneMatch(each -> each.literalArguments().isEmpty())) {
        reason += ", which adds -- " + ShellWords.join(line.arguments());
      }
    }
    return new Choice(candidate.program(), reason);
  }
}
