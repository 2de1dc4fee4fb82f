package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.Instruction;
import io.ticketing.app.learn.puzzles.Move;
import io.ticketing.app.learn.puzzles.ProgramState;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.learn.simulation.scene.ResourceState;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Puts puzzles, moves and the lines of programs into words. */
final class PuzzleFormatter {
    private static final Map<String, String> GERMAN = PuzzleFiles.german();

    private final Texts texts = Texts.forPackageOf(PuzzleFormatter.class);

    /** Translates a text of a bundled puzzle. A teacher's own text stays as it was written. */
    static String translate(String written) {
        return Texts.isGerman() ? GERMAN.getOrDefault(written, written) : written;
    }

    static String name(String client) {
        return client.substring(0, 1).toUpperCase(Locale.ROOT) + client.substring(1);
    }

    /** Returns a line as pseudocode, which is the same in every language. */
    static String code(Instruction line, Puzzle puzzle) {
        return switch (line) {
            case Instruction.Acquire(KeySet keys, int lease, OptionalInt timeout) ->
                "acquire(" + keys(keys) + ", lease=" + lease + "s"
                        + (timeout.isPresent() ? ", timeout=" + timeout.getAsInt() + "s)" : ")");
            case Instruction.Release(KeySet keys) -> "release(" + keys(keys) + ")";
            case Instruction.Read(String resource) -> "x = read(" + resource + token(resource, puzzle) + ")";
            case Instruction.Write(String resource, long add) ->
                "write(" + resource + ", x" + (add < 0 ? "" : "+") + add + token(resource, puzzle) + ")";
            case Instruction.CheckLease(int margin) -> "if leaseLeft < " + margin + "s: giveUp()";
        };
    }

    private static String token(String resource, Puzzle puzzle) {
        return puzzle.isFenced(resource) ? ", token" : "";
    }

    private static String keys(KeySet keys) {
        String names = keys.keys().stream().map(KeyText::escaped).collect(Collectors.joining(", "));
        return keys.isSingle() ? names : "[" + names + "]";
    }

    String move(Move move) {
        return switch (move) {
            case Move.PassTime() -> texts.text("move.time");
            case Move.OnProgram(String client, Move.Action action) -> texts.text("move." + action, name(client));
        };
    }

    String status(ProgramState state) {
        boolean isUnhindered =
                state.status() == ProgramState.Status.RUNNING || state.status() == ProgramState.Status.FINISHED;
        return texts.text(state.hasGivenUp() && isUnhindered ? "status.gaveup" : "status." + state.status());
    }

    String victory(Game game) {
        return switch (game.puzzle().goal()) {
            case DEADLOCK -> texts.text("won.deadlock");
            case LOST_UPDATE -> {
                ResourceState resource = game.corruptedResource().orElseThrow();
                yield texts.text(
                        "won.update",
                        resource.name(),
                        resource.value().orElseThrow(),
                        resource.correctValue().orElseThrow());
            }
        };
    }
}
