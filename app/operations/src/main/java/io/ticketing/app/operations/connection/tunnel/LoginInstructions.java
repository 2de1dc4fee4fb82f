package io.ticketing.app.operations.connection.tunnel;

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

    /** Matches progress dots, and the routine messages and network errors of {@code ssh} and {@code kubectl}, some of which have links. */
    private static final Pattern NOISE = Pattern.compile(
            "[^\\p{L}\\d]*|(Warning: Permanently added|User presence confirmed|Forwarding from).*"
                    + "|.*(dial tcp|couldn't get current server API|Unable to connect to the server|openssh\\.(com|org)/pq).*");

    private final ProgramOutput output;
    private final TunnelPrompts prompts;
    private final TunnelOptions options;
    private final boolean showsAnyText;
    private boolean hasCalledToAct;
    private Optional<LoginNotice> notice = Optional.empty();
    private OptionalLong printedAtNanos = OptionalLong.empty();
    private long shownPosition;
    private long askedPosition;

    /**
     * Follows one attempt to start a program.
     *
     * @param showsAnyText whether to show text that asks for nothing. Pass false for a restart: an open notice holds
     *     back alarms, and the text may be the banner of a jump host whose destination is down.
     */
    LoginInstructions(ProgramOutput output, TunnelPrompts prompts, TunnelOptions options, boolean showsAnyText) {
        this.showsAnyText = showsAnyText;
        this.output = output;
        this.prompts = prompts;
        this.options = options;
    }

    /** Shows the lines that are due. Call it regularly while the program neither listens nor asks a question. */
    void showNewLines() {
        output.endLineIfQuietFor(SETTLE);
        ProgramOutput.Excerpt excerpt = output.after(shownPosition);
        List<String> lines = withoutNoise(excerpt);
        hasCalledToAct |= lines.stream().anyMatch(CALL_TO_ACT.asPredicate());
        if (lines.isEmpty() || !(hasCalledToAct || showsAnyText)) {
            return;
        }
        printedAtNanos = OptionalLong.of(printedAtNanos.orElseGet(System::nanoTime));
        boolean isUrgent = isShown() || hasCalledToAct;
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
        hasCalledToAct = false;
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

    /** Returns whether the program has asked the user to act, and has then waited for a long time. */
    boolean areUnanswered() {
        return hasCalledToAct && haveWaited(options.slowStart().multipliedBy(2));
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
