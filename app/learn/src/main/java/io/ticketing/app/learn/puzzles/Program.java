package io.ticketing.app.learn.puzzles;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.Stream;

/** The lines that one client runs, once and from top to bottom. */
public record Program(String client, List<Instruction> lines) {
    static final int MAX_LINES = 12;

    Stream<Key> keys() {
        return lines.stream()
                .flatMap(line ->
                        line instanceof Instruction.Acquire acquire ? acquire.keys().keys().stream() : Stream.empty());
    }
}
