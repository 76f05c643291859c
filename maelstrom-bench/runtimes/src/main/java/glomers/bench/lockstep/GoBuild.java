package glomers.bench.lockstep;

import glomers.bench.program.Launch;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A Go executable that has been built with the {@link GoOverlay}.
 *
 * @param supervisor starts the supervisor, with the executable as its argument. Its file is the
 *     name of the program in messages
 * @param withRaceDetector builds the same sources with {@code -race}, which is slow the first time
 * @param notice what the user should know about the build
 */
public record GoBuild(
    Launch supervisor, Supplier<Launch> withRaceDetector, Optional<String> notice) {}
