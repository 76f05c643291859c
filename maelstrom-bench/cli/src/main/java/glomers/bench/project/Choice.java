package glomers.bench.project;

import java.util.List;

/**
 * The program that solves a challenge.
 *
 * @param reason why this program was chosen; empty if the user named it
 * @param options the recorded options of {@code test}, possibly with {@code --} and the node's
 *     arguments
 */
public record Choice(Program program, String reason, List<String> options) {}
