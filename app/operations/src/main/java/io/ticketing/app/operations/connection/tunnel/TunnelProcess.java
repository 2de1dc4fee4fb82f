package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.connection.tunnel.Askpass.Question;
import io.ticketing.app.operations.platform.process.GuardedProcess;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One run of a tunnel's program. The thread that starts it also waits for it; any thread may read from it. */
final class TunnelProcess implements AutoCloseable {
    private static final int POLL_MILLIS = 25;
    /** Limits the wait for the last lines of a program that has ended, because a child may keep the pipe open. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);

    private final TunnelProgram program;
    private final GuardedProcess guarded;
    private final LocalPort port;
    private final Optional<Askpass> askpass;
    private final ProgramOutput output = new ProgramOutput();
    private final Optional<Answers.Dialogue> dialogue;

    private TunnelProcess(TunnelProgram program, GuardedProcess guarded, LocalPort port, Optional<Askpass> askpass) {
        this.program = program;
        this.guarded = guarded;
        this.port = port;
        this.askpass = askpass;
        dialogue = program.answers().map(Answers::newDialogue);
    }

    static TunnelProcess start(TunnelProgram program) throws TunnelFailure {
        try {
            TunnelProcess started = launch(program, LocalPort.free());
            Thread.ofPlatform()
                    .daemon()
                    .name("tunnel-output")
                    .start(() ->
                            started.output.readFrom(started.guarded.process().inputReader()));
            return started;
        } catch (NoSuchFileException missing) {
            throw TunnelFailure.temporary(program.missing());
        } catch (IOException failed) {
            throw TunnelFailure.temporary(AppProblem.of("tunnel.start", Problem.from(failed)));
        }
    }

    private static TunnelProcess launch(TunnelProgram program, LocalPort port) throws IOException {
        Optional<Askpass> askpass = program.answers().flatMap(_ -> Askpass.create());
        try {
            GuardedProcess guarded = GuardedProcess.start(
                    program.command(port.number(), askpass.map(Askpass::directory)),
                    askpass.map(Askpass::variables).orElse(Map.of()),
                    askpass.map(Askpass::directory));
            return new TunnelProcess(program, guarded, port, askpass);
        } catch (IOException failed) {
            if (askpass.isPresent()) {
                askpass.get().deleteUnused();
            }
            throw failed;
        }
    }

    /** Answers the program's questions and shows its instructions until it listens. The timeout starts again after each answer. */
    void awaitListening(TunnelOptions options, LoginInstructions instructions)
            throws TunnelFailure, InterruptedException {
        long since = System.nanoTime();
        while (!port.isListening()) {
            if (guarded.process().waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw awaitEnd();
            }
            Optional<Question> question = askpass.flatMap(Askpass::poll);
            if (question.isPresent()) {
                answer(question.get(), instructions);
                since = System.nanoTime();
            } else {
                instructions.showNewLines();
                checkMayWait(System.nanoTime() - since, options, instructions);
                requestPort();
            }
        }
        dialogue.ifPresent(Answers.Dialogue::succeeded);
    }

    private void checkMayWait(long waitedNanos, TunnelOptions options, LoginInstructions instructions)
            throws TunnelFailure {
        if (instructions.isCancelled()) {
            throw TunnelFailure.permanent(AppProblem.of("tunnel.login.cancelled"));
        }
        Duration timeout = instructions.isShown() ? options.loginTimeout() : options.startTimeout();
        if (waitedNanos > timeout.toNanos()) {
            throw TunnelFailure.temporary(
                    instructions.areUnanswered()
                            ? ProgramOutput.quotedAfter(
                                    AppProblem.of("tunnel.login.overdue", Formats.duration(timeout)), output.lines())
                            : program.notListening(timeout.toSeconds(), output.lines()));
        }
    }

    private void requestPort() throws TunnelFailure, InterruptedException {
        try {
            if (askpass.isPresent()) {
                program.requestPort(port.number(), askpass.get().directory());
            }
        } catch (IOException failed) {
            throw TunnelFailure.temporary(AppProblem.of("tunnel.start", Problem.from(failed)));
        }
    }

    /** If the user declines, {@code ssh} gets no reply and is ended. It would try an empty password otherwise. */
    private void answer(Question question, LoginInstructions instructions) throws TunnelFailure, InterruptedException {
        Optional<String> answer = dialogue.orElseThrow().answer(question, instructions::takeForQuestion);
        if (answer.isEmpty()) {
            throw TunnelFailure.permanent(
                    question.isYesOrNo()
                            ? AppProblem.of("tunnel.ssh.declined", firstLine(question))
                            : AppProblem.of("tunnel.ssh.unanswered", firstLine(question)));
        }
        askpass.orElseThrow().reply(question, answer.get());
    }

    private static String firstLine(Question question) {
        return question.text().lines().findFirst().orElse("");
    }

    /** Waits until the program ends, and returns the reason. */
    TunnelFailure awaitEnd() throws InterruptedException {
        int exitCode = guarded.process().waitFor();
        guarded.close();
        return program.ended(exitCode, output.await(0, _ -> false, LAST_WORDS));
    }

    boolean hasAskedUser() {
        return dialogue.filter(Answers.Dialogue::hasAskedUser).isPresent();
    }

    LocalPort port() {
        return port;
    }

    ProgramOutput output() {
        return output;
    }

    @Override
    public void close() {
        guarded.close();
    }
}
