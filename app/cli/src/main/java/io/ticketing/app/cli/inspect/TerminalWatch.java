package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.EscapingWriter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.ObservedRelay;
import io.ticketing.observer.ReportedKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Shows a live table of keys in a terminal. It redraws four times a second and adapts to the terminal's size. */
final class TerminalWatch {
    private static final long KEYBOARD_MILLIS = 50;
    private static final long FRAME_MILLIS = 250;
    private static final char ESCAPE = 27;

    private final ObservedTable observed;
    private final FilterOption filter;
    private final NameLookup lookup;
    private final Printer err;
    private final boolean colours = StandardStreams.allowsColour();
    private String name = "";
    private Banner banner = (_, _) -> List.of();
    private boolean typing;
    private volatile boolean quit;

    /** Supplies the lines above the table for each frame. Lines beyond the given space are cut off. */
    @FunctionalInterface
    interface Banner {
        List<String> lines(int columns, int rows);
    }

    TerminalWatch(ObservedTable observed, FilterOption filter, NameLookup lookup, Printer err) {
        this.lookup = lookup;
        this.observed = observed;
        this.filter = filter;
        this.err = err;
    }

    /** Puts the server's name at the start of the title, because the table hides what was printed before. */
    TerminalWatch named(String server) {
        name = server + ": ";
        return this;
    }

    TerminalWatch below(Banner above) {
        banner = above;
        return this;
    }

    /**
     * Shows the table until the user presses q or Ctrl-C, or the time is up.
     *
     * @param seconds the time limit, or 0 for none
     */
    ExitCode run(long seconds) throws InterruptedException {
        try {
            return run(TableScreen.open(() -> quit = true), seconds);
        } catch (IOException noTerminal) {
            err.line("ticketing: This terminal cannot show a table: " + noTerminal.getMessage()
                    + " Use --events instead.");
            return ExitCode.USAGE;
        }
    }

    ExitCode run(Terminal terminal, long seconds) throws InterruptedException, IOException {
        return run(TableScreen.on(terminal, () -> quit = true), seconds);
    }

    private ExitCode run(TableScreen taken, long seconds) throws InterruptedException, IOException {
        WatchTimer timer = new WatchTimer(seconds, System.nanoTime());
        try (TableScreen screen = taken) {
            draw(screen, timer);
        }
        return timer.isOver(observed.nodes(), System.nanoTime()) ? timer.end(err) : ExitCode.OK;
    }

    private void draw(TableScreen screen, WatchTimer timer) throws InterruptedException, IOException {
        while (!quit && !screen.isRestored() && !timer.isOver(observed.nodes(), System.nanoTime())) {
            screen.show(() -> lines(screen.height(), screen.width()));
            waitForFrame(screen);
            observed.dateWaitsInBackground();
        }
    }

    private void waitForFrame(TableScreen screen) throws InterruptedException, IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FRAME_MILLIS);
        while (!quit && System.nanoTime() - end < 0) {
            // Process all queued updates at once, because nodes report more often than the keyboard is polled.
            observed.catchUp();
            OptionalInt pressed = screen.pressed(KEYBOARD_MILLIS);
            if (pressed.isPresent()) {
                pressed((char) pressed.getAsInt());
                return;
            }
        }
    }

    private void pressed(char key) {
        if (typing) {
            typed(key);
            return;
        }
        switch (key) {
            case 'q' -> quit = true;
            case 's' -> {
                filter.nextSort();
                resubscribe();
            }
            case '/' -> {
                typing = true;
                filter.clearText();
            }
            default -> {}
        }
    }

    private void typed(char key) {
        typing = key != '\r' && key != '\n' && key != ESCAPE;
        if (typing) {
            filter.type(key);
        } else {
            resubscribe();
        }
    }

    /**
     * Subscribes again after the order or the filter has changed. With {@code --first}, the server has not yet sent the
     * keys that now come first.
     */
    private void resubscribe() {
        if (filter.isLimited() && filter.problem().isEmpty()) {
            observed.subscribe(filter.liveSubscription());
        }
    }

    private List<AttributedString> lines(int height, int width) {
        long now = System.nanoTime();
        List<AttributedString> lines = new ArrayList<>();
        int bannerRows = height * 2 / 3;
        banner.lines(width - 1, bannerRows).stream()
                .limit(bannerRows)
                .forEach(line -> lines.add(styled(line, AttributedStyle.DEFAULT, width)));
        ObservedRelay.of(observed.nodes())
                .ifPresent(relay -> lines.add(styled(
                        "Only traffic through this relay since " + Formats.clockTime(relay.sinceWallMillis())
                                + ". LEFT is an estimate.",
                        AttributedStyle.DEFAULT,
                        width)));
        Grace.of(observed.nodes())
                .ifPresent(grace -> lines.add(styled(
                        "After its crash, the server grants nothing for another " + Formats.duration(grace.leftAt(now))
                                + ".",
                        AttributedStyle.BOLD,
                        width)));
        List<ReportedKey> keys = observed.keys();
        UndatedWaitsNotice.of(observed.state(), keys)
                .ifPresent(notice -> lines.add(styled(notice, AttributedStyle.DEFAULT, width)));
        FilterOption.Page page = filter.page(keys, Math.max(0, height - 3 - lines.size()));

        lines.add(styled(title(page.total()), AttributedStyle.BOLD, width));
        List<ReportedKey> shown = page.keys();
        KeyTable table = KeyTable.fitting(shown, width - 1, lookup);
        lines.add(styled(table.header(), AttributedStyle.DEFAULT.faint(), width));
        shown.forEach(key -> lines.add(styled(table.line(key, now), styleOf(key, now), width)));
        while (lines.size() < height) {
            lines.add(AttributedString.EMPTY);
        }
        return lines;
    }

    private String title(int shown) {
        String problem = observed.problem().isEmpty() ? "" : "   " + observed.problem();
        return name + Formats.counted(shown, "key") + " by " + filter.sortName() + filterLabel() + problem
                + "   q quit  s order  / filter";
    }

    private String filterLabel() {
        if (!typing && filter.text().isEmpty()) {
            return "";
        }
        String problem = filter.problem().isEmpty() ? "" : " (" + filter.problem() + ")";
        return "   filter: " + filter.text() + (typing ? "_" : "") + problem;
    }

    private AttributedStyle styleOf(ReportedKey key, long now) {
        if (!colours) {
            return AttributedStyle.DEFAULT;
        }
        return switch (KeyStatus.of(key, now)) {
            case EXPIRED -> AttributedStyle.DEFAULT.foreground(AttributedStyle.MAGENTA);
            case RESERVED -> AttributedStyle.DEFAULT.foreground(AttributedStyle.YELLOW);
            case HELD, RELEASED ->
                key.waiters() > 0
                        ? AttributedStyle.DEFAULT.foreground(AttributedStyle.YELLOW)
                        : AttributedStyle.DEFAULT;
        };
    }

    private static AttributedString styled(String text, AttributedStyle style, int width) {
        AttributedStringBuilder line = new AttributedStringBuilder();
        line.style(style).append(EscapingWriter.escaped(text, StandardStreams.outputCharset()));
        return line.toAttributedString().columnSubSequence(0, Math.max(1, width - 1));
    }
}
