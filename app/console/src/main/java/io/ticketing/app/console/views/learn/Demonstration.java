package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Optional;

/** A server on which a teacher's actors make their moves, and what the stage shows of it. Use it only on the JavaFX thread. */
sealed interface Demonstration permits SimulatedDemonstration, LiveDemonstration {
    List<String> ACTORS = Scenario.open().actors();

    Playhead playhead();

    /** Returns the rules that the server has applied in the latest step, in order. */
    List<MatrixRow> fired();

    /** Explains each rule of the latest step. */
    List<Exchange> exchanges();

    /** Returns the last time that the server applied this rule. */
    Optional<Exchange> lastOf(MatrixRow row);

    RequestOptions options();

    void setOptions(RequestOptions options);

    /** Returns the moves that provoke the statement from here, or empty if this server cannot show it on demand. */
    Optional<List<Move>> plan(Statement statement);

    boolean allows(Move move);

    /** Makes a move that is {@linkplain #allows allowed}, with these valid options. */
    void make(Move move, RequestOptions options);

    /** Returns whether the previous move is over, and the time for this one has come. */
    boolean isReadyFor(Move next);

    /** Returns whether the move shows something of its own, which the audience needs time to read. */
    boolean shows(Move move);

    /** Frees the keys of the actors. */
    void restart();

    /** Lets real time pass, and returns whether the latest step has changed. */
    boolean elapse(long nanos);
}
