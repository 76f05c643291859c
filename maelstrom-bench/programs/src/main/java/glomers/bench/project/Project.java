package glomers.bench.project;

import static glomers.bench.project.SourceTree.real;

import glomers.bench.flag.ShellWords;
import glomers.bench.project.Candidate.Match;
import glomers.bench.text.PlainText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A learner's repository, seen from the directory in which the command runs. */
public final class Project {

  private final Path workingDirectory;
  private final Path root;
  private final ChoiceFile choiceFile;
  private final Builder builder;
  private final Function<List<String>, String> commands;
  private final Map<Path, List<Candidate>> candidatesByDirectory = new HashMap<>();
  private final Map<List<Candidate>, CandidateRanking> evidence = new HashMap<>();
  private final List<ProjectException> problems = new ArrayList<>();

  /** The test commands in the repository; null until they are needed. */
  private List<TestLine> testLines;

  /** Opens the repository that contains a directory. */
  public Project(Path workingDirectory, Builder builder) {
    this(workingDirectory, builder, words -> "maelstrom-bench " + ShellWords.printable(words));
  }

  /**
   * Opens the project around a directory.
   *
   * @param commands turns arguments of the bench into a command that the user can paste
   */
  public Project(Path workingDirectory, Builder builder, Function<List<String>, String> commands) {
    this.commands = commands;
    this.workingDirectory = real(workingDirectory);
    this.root = rootOf(this.workingDirectory).orElse(this.workingDirectory);
    this.choiceFile = ChoiceFile.in(root);
    this.builder = builder;
  }

  /** Returns the root of the repository or build that contains a directory. */
  static Optional<Path> rootOf(Path directory) {
    // A repository of dotfiles in the home directory is not the learner's project.
    Path home = Path.of(System.getProperty("user.home"));
    return SourceTree.ancestors(directory)
        .filter(it -> Files.exists(ChoiceFile.in(it).path()) || Files.exists(it.resolve(".git")))
        .findFirst()
        .filter(found -> !found.equals(home))
        .or(() -> nearest(directory, SourceTree.MANIFESTS));
  }

  /**
   * Returns the nearest directory that contains one of the given names, searching upwards from
   * {@code directory}.
   */
  private static Optional<Path> nearest(Path directory, List<String> names) {
    return SourceTree.nearestFile(directory, names).map(Path::getParent);
  }

  /**
   * Returns the programs that match a challenge best: none if it is unsolved, and several if the
   * choice is ambiguous. Programs below the working directory are preferred.
   */
  public List<Choice> find(String challenge) {
    Optional<ChoiceLine> recorded = choiceFile.line(challenge);
    if (recorded.isPresent()) {
      return List.of(recorded.get().choosing(recordedProgram(challenge, recorded.get())));
    }
    List<Choice> found = discover(challenge);
    return found.isEmpty() ? startScripts(challenge) : found;
  }

  /** Returns the best matches at a path, if one is given, and otherwise in the repository. */
  public List<Choice> find(String challenge, Optional<Path> given) {
    return given.map(path -> find(challenge, path)).orElseGet(() -> find(challenge));
  }

  private List<Choice> discover(String challenge) {
    List<Choice> near = best(challenge, candidatesIn(workingDirectory));
    if (!near.isEmpty() || root.equals(workingDirectory)) {
      return near;
    }
    // Outside the working directory, accept only programs that use Maelstrom's protocol. The
    // repository may contain unrelated projects, such as a tool named "logs".
    return best(
        challenge,
        candidatesIn(root).stream()
            .filter(it -> it.match(challenge) != Match.NONE && it.speaksProtocol())
            .toList());
  }

  /**
   * Returns the scripts that the repository's own commands test on a challenge. They start a node
   * in a toolchain that the bench does not know, unless a known program may be that node.
   */
  private List<Choice> startScripts(String challenge) {
    Map<Path, Choice> scripts = new LinkedHashMap<>();
    for (TestLine line : testLines(challenge)) {
      line.script(root)
          .filter(script -> !Label.isRetired(root.relativize(script).toString()))
          .map(SourceTree::real)
          .ifPresent(script ->
              scripts.putIfAbsent(
                  script,
                  new Choice(
                      FileProgram.named(script),
                      line.asReason(root),
                      List.of(),
                      line.literalArguments())));
    }
    if (scripts.isEmpty() || !problems.isEmpty()) {
      return List.of();
    }
    List<Candidate> known = candidatesIn(root);
    known.forEach(it -> scripts.remove(it.program().path()));
    return known.stream().anyMatch(it -> maySolve(it, challenge))
        ? List.of()
        : List.copyOf(scripts.values());
  }

  private List<TestLine> testLines() {
    if (testLines == null) {
      testLines = TestLine.findAll(root);
    }
    return testLines;
  }

  private List<TestLine> testLines(String challenge) {
    return testLines().stream().filter(line -> line.challenges().contains(challenge)).toList();
  }

  /**
   * Returns the test commands that may describe how to start a program for a challenge, best first.
   * A command for another part of the topic counts only if it names the program.
   */
  private Stream<TestLine> testLinesOf(Program program, String challenge) {
    Function<TestLine, List<Path>> tested =
        line ->
            line
                .programsAmong(candidatesIn(root).stream().map(Candidate::program).toList(), root)
                .stream()
                .map(Program::path)
                .toList();
    // 3d and 3e have the same command, so only the file's name tells them apart.
    List<TestLine> own =
        testLines(challenge).stream()
            .sorted(Comparator.comparing(line -> line.namesOtherPart(challenge)))
            .toList();
    Stream<TestLine> ofTopic =
        Topic.of(challenge).challenges().stream().flatMap(id -> testLines(id).stream());
    return Stream.concat(
        Stream.concat(own.stream(), ofTopic)
            .filter(it -> tested.apply(it).contains(program.path())),
        own.stream().filter(it -> tested.apply(it).isEmpty()));
  }

  /** Tells a program that the bench cannot build which challenge its advice is for. */
  private Choice withAdvice(Choice choice, String challenge) {
    if (!(choice.program() instanceof UnbuiltProgram unbuilt)) {
      return choice;
    }
    var advice = BuildAdvice.from(root, challenge, testLinesOf(unbuilt, challenge).toList());
    return new Choice(unbuilt.with(advice), choice.reason());
  }

  private Program recordedProgram(String challenge, ChoiceLine line) {
    Path path = choiceFile.programOf(line);
    if (line.build().isPresent() || line.run().isPresent()) {
      return new RecordedProgram(path, root, line.build(), line.run());
    }
    if (!Files.exists(path)) {
      throw new ProjectException(
          "Line %d of %s names %s for %s, but there is no such file or directory. %s",
          line.number(),
          display(choiceFile.path()),
          line.program().orElseThrow(),
          challenge,
          SourceTree.ignoringCase(path)
              .map(similar -> "Did you mean " + root.relativize(similar) + "?")
              .orElse("Correct that line."));
    }
    return choose(challenge, path, true).program();
  }

  /**
   * Returns the programs at a path that match a challenge best. A prebuilt file can be matched only
   * by its name. If the name refers to no challenge, the file matches all of them.
   */
  public List<Choice> find(String challenge, Path given) {
    Path path = real(workingDirectory.resolve(given));
    if (Files.isDirectory(path)) {
      return best(challenge, candidatesIn(path));
    }
    Choice choice = choose(challenge, path);
    Candidate candidate = candidate(choice.program());
    boolean matches =
        candidate.match(challenge).compareTo(Match.REQUEST) >= 0 || candidate.isBlank();
    return matches ? List.of(choice) : List.of();
  }

  /**
   * Chooses the program for a challenge.
   *
   * @throws ProjectException with the candidates, unless there is exactly one
   */
  public Choice choose(String challenge) {
    List<Choice> choices = findNamed(challenge, Optional.empty());
    if (choices.isEmpty() && problems.isEmpty()) {
      List<Candidate> here = mainPrograms(candidatesIn(workingDirectory));
      if (here.size() == 1 && maySolve(here.getFirst(), challenge)) {
        return withAdvice(
            new Choice(here.getFirst().program(), "the only program here"), challenge);
      }
    }
    return only(challenge, choices, root);
  }

  /**
   * Returns the best matches for a challenge that the user has named. That includes a repository's
   * only program if just its library mentions the challenge, which does not show that the challenge
   * is solved.
   *
   * @param given the file or directory to which the user has limited the search
   */
  public List<Choice> findNamed(String challenge, Optional<Path> given) {
    List<Choice> found = find(challenge, given);
    if (!found.isEmpty() || !problems.isEmpty()) {
      return found;
    }
    Path scope = given.map(path -> real(workingDirectory.resolve(path))).orElse(root);
    return onlyProgram(candidatesIn(root)).stream()
        .filter(it -> it.hasLibraryFor(challenge))
        .map(Candidate::program)
        .filter(it -> it.path().startsWith(scope))
        .map(it -> withAdvice(new Choice(it, "the only program here"), challenge))
        .toList();
  }

  /** Returns the only main program, unless it is named after a workload outside the course. */
  private Optional<Candidate> onlyProgram(List<Candidate> candidates) {
    List<Candidate> programs = mainPrograms(candidates);
    return programs.stream()
        .filter(it -> programs.size() == 1 && !Label.namesOtherWorkload(name(it.program())))
        .findFirst();
  }

  /** Leaves out the helpers of a build, and the retired programs unless there are no others. */
  private static List<Candidate> mainPrograms(List<Candidate> candidates) {
    List<Candidate> programs = candidates.stream().filter(it -> !it.isBuildHelper()).toList();
    List<Candidate> current = programs.stream().filter(it -> !it.isRetired()).toList();
    return current.isEmpty() ? programs : current;
  }

  /**
   * Returns whether a program that does not match a challenge may still solve it. That is the case
   * if the program has no handlers yet, or is named after another part of the same topic.
   */
  private boolean maySolve(Candidate candidate, String challenge) {
    boolean solvesOtherWorkload =
        Label.namesOtherWorkload(name(candidate.program())) || candidate.isKeyValueStore();
    return candidate.match(challenge) == Match.OTHER_PART
        || candidate.isBlank() && !solvesOtherWorkload;
  }

  /**
   * Chooses the program at a path: a directory, an executable or a source file.
   *
   * @throws ProjectException with the candidates, unless there is exactly one
   */
  public Choice choose(String challenge, Path given) {
    return choose(
        challenge, given, !real(workingDirectory.resolve(given)).equals(workingDirectory));
  }

  /**
   * Chooses a program at a path. Unless {@code isExact} is set, a better match in a subdirectory
   * takes precedence.
   */
  private Choice choose(String challenge, Path given, boolean isExact) {
    Path path = real(workingDirectory.resolve(given));
    boolean isDirectory = Files.isDirectory(path);
    boolean isSource =
        !isDirectory
            && (SourceTree.extension(path).matches("go|rs")
                || JvmProgram.moduleOf(path).isPresent());
    if (!isDirectory && !isSource && !SourceTree.isManifest(path)) {
      // The simulator compiles a single C or Zig file to WebAssembly.
      boolean isUnbuilt = UnbuiltProgram.needsCommands(path) && WasmSource.of(path).isEmpty();
      Program program =
          isUnbuilt
              ? new UnbuiltProgram(path, List.of(), Optional.empty())
              : FileProgram.named(path);
      return withAdvice(new Choice(program, ""), challenge);
    }

    List<Candidate> candidates = candidatesIn(isDirectory ? path : path.getParent());
    if (isSource) {
      candidates = candidates.stream().filter(it -> it.program().sources().contains(path)).toList();
    }
    // If the directory is itself a program, prefer it to the programs in its subdirectories.
    List<Candidate> exact =
        candidates.stream().filter(it -> it.program().path().equals(path)).toList();
    List<Choice> best = best(challenge, candidates);
    if (candidates.size() == 1 || exact.size() == 1 && (best.isEmpty() || isExact)) {
      Program program = (exact.isEmpty() ? candidates : exact).getFirst().program();
      return withAdvice(new Choice(program, ""), challenge);
    }
    List<Candidate> preferred = Candidate.preferred(candidates);
    if (best.isEmpty() && preferred.size() == 1 && maySolve(preferred.getFirst(), challenge)) {
      return withAdvice(new Choice(preferred.getFirst().program(), ""), challenge);
    }
    return only(challenge, best, isDirectory ? path : path.getParent());
  }

  private List<Choice> best(String challenge, List<Candidate> candidates) {
    return evidence
        .computeIfAbsent(candidates, _ -> CandidateRanking.in(root, candidates, testLines()))
        .best(challenge)
        .stream()
        .map(choice -> withAdvice(choice, challenge))
        .toList();
  }

  private Choice only(String challenge, List<Choice> choices, Path directory) {
    if (choices.size() == 1) {
      return choices.getFirst();
    }
    if (choices.isEmpty() && !problems.isEmpty()) {
      throw problems.getFirst();
    }
    List<String> programs =
        choices.isEmpty()
            ? candidatesIn(directory).stream()
                .map(it -> display(it.program().path()))
                .distinct()
                .toList()
            : choices.stream().map(this::describe).toList();
    if (programs.isEmpty()) {
      throw new ProjectException(
          "Found no Go main package, Cargo binary, Maven or Gradle module, script, Java file or jar in %s. Run the command in the repository of your solutions, or name your program: %s\n%s",
          directory,
          commands.apply(List.of(challenge, "PATH")),
          adviceWithoutPrograms(challenge, directory));
    }
    throw new ProjectException(
        "%s\n%s\nName your program, and add --save to record the choice in %s:\n  %s",
        choices.isEmpty()
            ? "None of these programs looks like a solution of " + challenge + ":"
            : "Several programs could be the solution of " + challenge + ":",
        programs.stream().map("  "::concat).collect(Collectors.joining("\n")),
        ChoiceFile.NAME,
        commands.apply(List.of(challenge, "PATH", "--save")));
  }

  /** Offers the scripts that may start a node, or else asks for commands. */
  private String adviceWithoutPrograms(String challenge, Path directory) {
    Stream<Path> tested = testLines().stream().flatMap(line -> line.script(root).stream());
    Stream<Path> named =
        SourceTree.files(directory).stream()
            .filter(file -> {
              String name = SourceTree.stem(file).toLowerCase(Locale.ROOT);
              return name.matches("(start|run)([-_].*)?") || Topic.of(challenge).isNamedBy(name);
            })
            .filter(file -> Script.isScript(file) && !SourceTree.text(file).contains("--bin"));
    String commands =
        Stream.concat(tested, named)
            .distinct()
            .map(script ->
                "\n  " + this.commands.apply(List.of(challenge, display(script), "--save")))
            .collect(Collectors.joining());
    return commands.isEmpty()
        ? "Do you use another toolchain? "
            + BuildAdvice.from(root, challenge, testLines(challenge))
                .forUnknownLanguage(directory, builder)
        : "If a script starts your node, name that script:" + commands;
  }

  private String describe(Choice choice) {
    return PlainText.format(
        "%s (%s, %s)", display(choice.program().path()), choice.program().kind(), choice.reason());
  }

  private List<Candidate> candidatesIn(Path directory) {
    return candidatesByDirectory.computeIfAbsent(directory, this::search);
  }

  private List<Candidate> search(Path directory) {
    List<Path> files = new ArrayList<>(SourceTree.files(directory));
    Optional<Path> cargoPackage = nearest(directory, List.of("Cargo.toml"));
    if (files.stream().anyMatch(file -> SourceTree.extension(file).equals("rs"))) {
      cargoPackage
          .map(it -> it.resolve("Cargo.toml"))
          .filter(it -> !files.contains(it))
          .ifPresent(files::add);
    }
    // Inside a Maven or Gradle module, the whole module is needed to tell its programs apart.
    List<Path> moduleFiles =
        files.stream()
            .flatMap(file -> JvmProgram.moduleOf(file).stream())
            .findFirst()
            .filter(module -> !module.startsWith(directory))
            .map(SourceTree::files)
            .orElse(files);
    List<Candidate> candidates =
        Stream.of(
                JvmProgram.findAll(moduleFiles),
                UnbuiltProgram.findAll(files),
                GoProgram.findAll(files, builder),
                CargoProgram.findAll(files, builder, problems),
                FileProgram.findAll(files))
            .flatMap(List::stream)
            .filter(program ->
                program.sources().stream().anyMatch(it -> it.startsWith(directory))
                    || program.path().startsWith(directory))
            .sorted(Comparator.comparing(Program::path))
            .map(this::candidate)
            .toList();
    Optional<Candidate> only = onlyProgram(candidates).filter(_ -> directory.equals(root));
    return candidates.stream()
        .map(it -> only.equals(Optional.of(it)) ? it.withImportedTopics() : it)
        .toList();
  }

  private Candidate candidate(Program program) {
    Candidate named = Candidate.of(program, name(program));
    // A repository's name, such as "solutions (1)", may refer to a challenge by accident.
    return program.path().equals(root) && named.contradictsName()
        ? Candidate.of(program, "")
        : named;
  }

  /** Returns a program's path within the repository, followed by its name in a manifest. */
  private String name(Program program) {
    Path path = program.path();
    boolean isBelowRoot = path.startsWith(root) && !path.equals(root);
    String name = String.valueOf(isBelowRoot ? root.relativize(path) : path.getFileName());
    // Remove a file's version and extension, so that "node-1.0.jar" is not matched to challenge 1.
    return (Files.isDirectory(path) ? name : name.replaceFirst("(-\\d+\\.\\d.*)?\\.\\w+$", ""))
        + program.declaredName().map(declared -> "/" + declared).orElse("");
  }

  /**
   * Returns the errors for manifests that could not be read. Their programs are missing from the
   * candidates.
   */
  public List<ProjectException> problems() {
    return List.copyOf(problems);
  }

  /**
   * Records the program for a challenge.
   *
   * @param options options of {@code test}, possibly with {@code --} and the node's arguments
   * @return the file that holds the choice
   */
  public Path record(String challenge, Path program, List<String> options) {
    Path file = workingDirectory.resolve(program).normalize();
    // Keep the recorded commands, unless the user has named another program.
    Optional<ChoiceLine> commands =
        choiceFile.line(challenge).filter(line -> choiceFile.programOf(line).equals(file));

    List<String> words = new ArrayList<>(options);
    if (commands.flatMap(ChoiceLine::run).isEmpty()) {
      String path = root.relativize(commands.isPresent() ? file : real(file)).toString();
      words.addFirst(path.isEmpty() ? "." : path);
    }
    choiceFile.record(challenge, words, commands);
    return choiceFile.path();
  }

  /** Starts to watch the repository, and a program that the user named. */
  public SourceWatcher watch(Optional<Path> program) {
    List<Path> others = new ArrayList<>(List.of(choiceFile.path()));
    program.map(workingDirectory::resolve).ifPresent(others::add);
    List<ChoiceLine> lines = choiceFile.entries();
    lines.stream().flatMap(ChoiceLine::inputs).map(root::resolve).forEach(others::add);

    boolean hasBuildCommand = lines.stream().anyMatch(line -> line.build().isPresent());
    return new SourceWatcher(root, others.stream().distinct().toList(), hasBuildCommand);
  }

  /** Formats a path as the user would type it. */
  public String display(Path path) {
    if (!path.startsWith(root)) {
      return path.toString();
    }
    String relative = workingDirectory.relativize(path).toString();
    return relative.isEmpty() ? "." : relative.startsWith("..") ? relative : "./" + relative;
  }
}
