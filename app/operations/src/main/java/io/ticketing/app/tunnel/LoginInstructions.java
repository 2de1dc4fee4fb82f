package io.ticketing.app.tunnel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Passes on what a program prints while it waits for a login in a browser, on a phone or with a security key. The
 * banner of a quick login and the last words of a failing program are not shown. Only the thread that waits for the
 * program uses this class.
 */
final class LoginInstructions implements AutoCloseable {
    /** A program that is going to exit after an error message has usually done so by then. */
    private static final Duration SETTLE = Duration.ofMillis(500);

    private static final Pattern CALL_TO_ACT =
            Pattern.compile("(?i)https?://|\\b(presence|security key|touch|tap|browser|approve|push|code)\\b");

    /** Matches progress dots, and what {@code ssh} and {@code kubectl} print when all goes well. */
    private static final Pattern NOISE =
            Pattern.compile("[^\\p{L}\\d]*|(Warning: Permanently added|User presence confirmed|Forwarding from).*");

    private final ProgramOutput output;
    private final TunnelPrompts prompts;
    private final TunnelOptions options;
    private Optional<LoginNotice> notice = Optional.empty();
    private OptionalLong printedAtNanos = OptionalLong.empty();
    private long shownPosition;
    private long askedPosition;

    LoginInstructions(ProgramOutput output, TunnelPrompts prompts, TunnelOptions options) {
        this.output = output;
        this.prompts = prompts;
        this.options = options;
    }

    /** Shows the lines that are due. Call it regularly while the program neither listens nor asks a question. */
    void showNewLines() {
        output.endLineIfQuietFor(SETTLE);
        ProgramOutput.Excerpt excerpt = output.after(shownPosition);
        List<String> lines = withoutNoise(excerpt);
        if (lines.isEmpty()) {
            return;
        }
        printedAtNanos = OptionalLong.of(printedAtNanos.orElseGet(System::nanoTime));
        boolean isUrgent = isShown() || lines.stream().anyMatch(CALL_TO_ACT.asPredicate());
        if (haveWaited(isUrgent ? SETTLE : options.slowStart())) {
            notice = notice.or(prompts::openNotice);
            notice.ifPresent(open -> open.add(lines));
            shownPosition = excerpt.end();
        }
    }

    /** Withdraws the notice, and returns the lines since the last question, because they may explain the next one. */
    List<String> takeForQuestion() {
        close();
        ProgramOutput.Excerpt excerpt = output.after(askedPosition);
        askedPosition = excerpt.end();
        shownPosition = excerpt.end();
        printedAtNanos = OptionalLong.empty();
        return withoutNoise(excerpt);
    }

    private static List<String> withoutNoise(ProgramOutput.Excerpt excerpt) {
        return excerpt.lines().stream()
                .filter(NOISE.asMatchPredicate().negate())
                .toList();
    }

    boolean isShown() {
        return notice.isPresent();
    }

    boolean isCancelled() {
        return notice.filter(LoginNotice::isCancelled).isPresent();
    }

    /** Returns whether the program has waited so long after its output that it has probably waited for a person. */
    boolean areUnanswered() {
        return haveWaited(options.slowStart().multipliedBy(2));
    }

    private boolean haveWaited(Duration time) {
        return printedAtNanos.isPresent() && System.nanoTime() - printedAtNanos.getAsLong() >= time.toNanos();
    }

    @Override
    public void close() {
        notice.ifPresent(LoginNotice::withdraw);
        notice = Optional.empty();
    }
}
