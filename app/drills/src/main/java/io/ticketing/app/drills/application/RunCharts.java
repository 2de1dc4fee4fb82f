package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.drawing.Ticks;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.history.Operation;
import io.ticketing.history.Request;
import io.ticketing.history.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Draws the charts of the report on an application's drill. Sizes are in pixels. */
record RunCharts(ApplicationRun run) {
    static final int MAX_CLIENT_LANES = 40;

    private static final double WIDTH = 900;
    private static final double EM = 12;
    private static final double LEFT = 175;
    private static final double RIGHT = WIDTH - 16;
    private static final double LANE = ClientLanes.LANE * EM;
    private static final double BAR = ClientLanes.BAR * EM;
    private static final double ROW = 1.8 * EM;
    private static final int MAX_TICKS = 10;
    private static final int MAX_EVIDENCE = 12;
    private static final long MIN_MARGIN_NANOS = 2_000_000;
    private static final Texts ENGLISH = Texts.forPackageOf(RunCharts.class).inEnglish();

    /** Draws the whole run: the faults' numbers, a lane for each node and for each client, and a legend. */
    Drawing overview() {
        TimeAxis axis = new TimeAxis(run.startNanos(), run.endNanos(), LEFT, RIGHT);
        List<Client> clients = shownClients();
        double clientsTop = ROW + run.setup().plan().nodes() * LANE + EM / 2;
        double bottom = clientsTop + clients.size() * LANE + EM / 2;
        double legend = new ClientLanes(new DrawingBuilder(WIDTH, 0, EM), axis, ENGLISH).legendHeight(EM);
        DrawingBuilder builder = new DrawingBuilder(WIDTH, bottom + ROW + legend, EM);
        ticks(builder, axis, ROW, bottom);
        faultNumbers(builder, axis, bottom);
        for (int node = 0; node < run.setup().plan().nodes(); node++) {
            node(builder, axis, node, ROW + node * LANE + ClientLanes.BAR_TOP * EM);
        }
        ClientLanes lanes = new ClientLanes(builder, axis, ENGLISH);
        lanes.draw(run.activity(), clients, clientsTop);
        for (Violation violation : run.violations()) {
            double x = axis.x(violation.evidence().getLast().callNanos());
            builder.line(x, ROW, x, bottom, ThemeColour.ALARM, 2);
        }
        var _ = lanes.legend(EM, bottom + ROW);
        return builder.build();
    }

    /** Returns the clients that get a lane. If there are too many, those with findings or faults are preferred. */
    List<Client> shownClients() {
        Set<Integer> notable = new HashSet<>();
        for (Overrun overrun : run.overruns()) {
            notable.add(overrun.client().id());
            overrun.takeover().ifPresent(takeover -> takeover.client().ifPresent(notable::add));
        }
        run.faults().forEach(fault -> fault.client().ifPresent(notable::add));
        return run.activity().clients().stream()
                .sorted(Comparator.comparing(client ->
                        !notable.contains(client.id()) && client.lostGrants().isEmpty()))
                .limit(MAX_CLIENT_LANES)
                .sorted(Comparator.comparingInt(Client::id))
                .toList();
    }

    /** Draws the time around one overrun, with the lanes of its client and of the key's next holder. */
    Drawing closeUp(Overrun overrun) {
        Hold hold = overrun.hold();
        List<Client> clients = new ArrayList<>(List.of(overrun.client()));
        overrun.takeover()
                .flatMap(takeover -> run.activity().client(takeover.client().orElse(0)))
                .filter(other -> other.id() != overrun.client().id())
                .ifPresent(clients::add);
        long lastNanos = overrun.isReleased()
                ? overrun.untilNanos()
                : overrun.takeover().orElseThrow().atNanos();
        TimeAxis axis = around(hold.grantedNanos(), Math.max(lastNanos, hold.leaseEndNanos()));
        double top = EM / 2;
        double bottom = top + clients.size() * LANE + EM / 2;
        DrawingBuilder builder = new DrawingBuilder(WIDTH, bottom + ROW, EM);
        ticks(builder, axis, top + EM, bottom);
        new ClientLanes(builder, axis, ENGLISH).draw(run.activity(), clients, top);
        double x = axis.x(hold.leaseEndNanos());
        builder.line(x, EM, x, top + LANE, ThemeColour.TEXT);
        builder.add(new DrawingElement.CentredText(x, EM / 2, "lease ends", ThemeColour.TEXT, EM, false));
        return builder.build();
    }

    /** Draws the operations that prove a violation by the service, each from its request to its reply. */
    Drawing evidence(Violation violation) {
        List<Operation> operations =
                violation.evidence().stream().limit(MAX_EVIDENCE).toList();
        long lastNanos = operations.stream()
                .mapToLong(each -> each.returnNanos() == Operation.OPEN ? each.callNanos() : each.returnNanos())
                .max()
                .orElseThrow();
        TimeAxis axis = around(operations.getFirst().callNanos(), lastNanos);
        double bottom = operations.size() * ROW;
        DrawingBuilder builder = new DrawingBuilder(WIDTH, bottom + ROW, EM);
        ticks(builder, axis, 0, bottom);
        for (int row = 0; row < operations.size(); row++) {
            Operation operation = operations.get(row);
            double y = (row + 0.5) * ROW;
            double from = axis.x(operation.callNanos());
            double to = operation.returnNanos() == Operation.OPEN ? RIGHT : axis.x(operation.returnNanos());
            String kind = operation.request() instanceof Request.Acquire ? "acquire" : "release";
            String outcome = operation.outcome().type().name().toLowerCase(Locale.ROOT);
            builder.text(EM, y, kind + ": " + outcome.replace('_', ' '), ThemeColour.TEXT, LEFT - EM);
            builder.box(from, y - BAR / 2, Math.max(3, to - from), BAR, ThemeColour.ALARM);
        }
        return builder.build();
    }

    private static TimeAxis around(long fromNanos, long toNanos) {
        long margin = Math.max(MIN_MARGIN_NANOS, (toNanos - fromNanos) / 5);
        return new TimeAxis(fromNanos - margin, toNanos + margin, LEFT, RIGHT);
    }

    private void ticks(DrawingBuilder builder, TimeAxis axis, double top, double bottom) {
        long lengthMillis = Math.max(1, (axis.toNanos() - axis.fromNanos()) / 1_000_000);
        for (Ticks.Tick tick : Ticks.of(lengthMillis, (axis.toNanos() - run.startNanos()) / 1_000_000, MAX_TICKS)) {
            double x = axis.x(run.startNanos() + tick.wallMillis() * 1_000_000);
            String label = Formats.sinceStart(tick.wallMillis());
            builder.line(x, top, x, bottom, ThemeColour.TRACK);
            builder.add(new DrawingElement.CentredText(x, bottom + ROW / 2, label, ThemeColour.MUTED, EM, false));
        }
    }

    private void faultNumbers(DrawingBuilder builder, TimeAxis axis, double bottom) {
        builder.text(EM, ROW / 2, "Faults", ThemeColour.MUTED);
        double free = 0;
        for (int index = 0; index < run.faults().size(); index++) {
            PlayedFault fault = run.faults().get(index);
            if (fault.startNanos().isPresent()) {
                double from = axis.x(fault.startNanos().getAsLong());
                double width = Math.max(1, axis.x(fault.endNanos().orElse(run.endNanos())) - from);
                builder.box(from, ROW, width, bottom - ROW, ThemeColour.ACCENT, width < 2 ? 0.4 : 0.09);
                String number = Integer.toString(index + 1);
                double x = Math.max(from, free);
                builder.add(new DrawingElement.CentredText(x, ROW / 2, number, ThemeColour.ACCENT, EM, true));
                free = x + builder.widthOf(number) + EM / 2;
            }
        }
    }

    private void node(DrawingBuilder builder, TimeAxis axis, int node, double y) {
        builder.text(EM, y + BAR / 2, "Node " + NodeState.nameOf(node), ThemeColour.TEXT);
        long knownUntil = axis.fromNanos();
        for (RoleSpan span : run.roles()) {
            if (span.node() == node && axis.shows(span.fromNanos(), span.toNanos())) {
                role(builder, NodeRole.UNSEEN, axis.x(knownUntil), axis.x(span.fromNanos()), y);
                role(builder, span.role(), axis.x(span.fromNanos()), axis.x(span.toNanos()), y);
                knownUntil = span.toNanos();
            }
        }
        role(builder, NodeRole.UNSEEN, axis.x(knownUntil), RIGHT, y);
        List<FaultMarks.Mark> marks = run.faults().stream()
                .filter(fault ->
                        fault.placed().filter(placed -> placed.hits(node)).isPresent())
                .map(fault -> new FaultMarks.Mark(
                        fault.planned().label(),
                        fault.startNanos().orElseThrow(),
                        fault.endNanos().orElse(run.endNanos())))
                .toList();
        new FaultMarks(builder, axis).draw(marks, y, y + BAR);
    }

    private static void role(DrawingBuilder builder, NodeRole role, double from, double to, double y) {
        switch (role) {
            case LEADER -> builder.box(from, y, to - from, BAR, ThemeColour.HELD, 0.45);
            case FOLLOWER -> builder.box(from, y, to - from, BAR, ThemeColour.TRACK);
            case CANDIDATE -> builder.box(from, y, to - from, BAR, ThemeColour.WAITING, 0.6);
            case AWAY, UNSEEN -> {
                if (to - from > 2) {
                    builder.hatch(from, y, to - from, BAR, ThemeColour.TEXT);
                }
                return;
            }
        }
        String word = role.name().toLowerCase(Locale.ROOT);
        if (builder.widthOf(word) + EM < to - from) {
            builder.add(new DrawingElement.Text(from + EM / 2, y + BAR / 2, word, ThemeColour.TEXT, 0.85 * EM, word));
        }
    }
}
