package io.ticketing.app.operations.connection.tunnel;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Measures how long a tunnel waits for the user's answers, so that timeouts can leave that time out. An open notice counts as a question. It is thread-safe. */
final class TimedPrompts implements TunnelPrompts {
    private final Tunnel tunnel;
    private final TunnelPrompts prompts;
    private int openQuestions;
    private long openSinceNanos;
    private long answeredNanos;

    TimedPrompts(Tunnel tunnel, TunnelPrompts prompts) {
        this.tunnel = tunnel;
        this.prompts = prompts;
    }

    @Override
    public Optional<String> secret(String prompt) {
        return timed(() -> prompts.secret(prompt));
    }

    @Override
    public boolean confirm(String question) {
        return timed(() -> prompts.confirm(question));
    }

    @Override
    public Optional<LoginNotice> openNotice() {
        return prompts.openNotice().map(this::timedNotice);
    }

    private LoginNotice timedNotice(LoginNotice notice) {
        begin();
        return new LoginNotice() {
            @Override
            public void add(List<String> lines) {
                notice.add(lines);
            }

            @Override
            public boolean isCancelled() {
                return notice.isCancelled();
            }

            @Override
            public void withdraw() {
                end();
                notice.withdraw();
            }
        };
    }

    private <T> T timed(Supplier<T> question) {
        begin();
        try {
            return question.get();
        } finally {
            end();
        }
    }

    private synchronized void begin() {
        LoginWatch.waitBegan(tunnel);
        if (openQuestions++ == 0) {
            openSinceNanos = System.nanoTime();
        }
    }

    private synchronized void end() {
        LoginWatch.waitEnded(tunnel);
        if (--openQuestions == 0) {
            answeredNanos += System.nanoTime() - openSinceNanos;
            notifyAll();
        }
    }

    /** Returns for how long questions have been open so far. */
    synchronized long questionNanos() {
        return answeredNanos + (openQuestions == 0 ? 0 : System.nanoTime() - openSinceNanos);
    }

    synchronized void awaitAnswers() throws InterruptedException {
        while (openQuestions > 0) {
            wait();
        }
    }
}
