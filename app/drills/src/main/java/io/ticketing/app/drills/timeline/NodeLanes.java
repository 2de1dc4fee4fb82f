package io.ticketing.app.drills.timeline;

import io.ticketing.app.drills.application.TimeAxis;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.DoubleConsumer;
import java.util.stream.LongStream;

/** Draws the roles of nodes over time, and the legend of those lanes. */
public final class NodeLanes {
    /** The height of a lane, in ems. */
    public static final double LANE = 2.9;

    private static final Texts TEXTS = Texts.forPackageOf(NodeLanes.class);

    private final DrawingBuilder builder;
    private final TimeAxis axis;
    private final List<Injection> faults;
    private final double em;

    /** Prepares lanes in which a node that looks healthy is hatched while one of these faults hits it. */
    public NodeLanes(DrawingBuilder builder, TimeAxis axis, Collection<Injection> faults) {
        this.builder = builder;
        this.axis = axis;
        this.faults = faults.stream().filter(fault -> fault.fault().isUndone()).toList();
        this.em = builder.em();
    }

    public static String nameOf(NodeRole role) {
        return TEXTS.text("standing." + role);
    }

    /** Draws the lane whose top is at {@code y}. Each role lasts from its instant until the next. */
    public void draw(int slot, NavigableMap<Long, NodeRole> roles, double y) {
        List<Injection> own =
                faults.stream().filter(fault -> fault.placed().hits(slot)).toList();
        NavigableSet<Long> starts = new TreeSet<>(roles.keySet());
        own.stream()
                .flatMapToLong(fault -> LongStream.concat(LongStream.of(fault.atNanos()), fault.undoneNanos().stream()))
                .filter(at -> roleAt(roles, at).looksHealthy())
                .forEach(starts::add);
        for (long fromNanos : starts) {
            double from = axis.x(fromNanos);
            double width = axis.x(Objects.requireNonNullElse(starts.higher(fromNanos), axis.toNanos())) - from;
            boolean hasFault = own.stream()
                    .anyMatch(fault -> fault.atNanos() <= fromNanos
                            && fromNanos < fault.undoneNanos().orElse(Long.MAX_VALUE));
            if (width > 0) {
                stretch(roleAt(roles, fromNanos), hasFault, from, y + 0.55 * em, width);
            }
        }
    }

    private static NodeRole roleAt(NavigableMap<Long, NodeRole> roles, long nanos) {
        return Optional.ofNullable(roles.floorEntry(nanos))
                .map(Map.Entry::getValue)
                .orElse(NodeRole.UNSEEN);
    }

    private void stretch(NodeRole standing, boolean hasFault, double x, double y, double width) {
        double height = 1.8 * em;
        boolean isImpaired = hasFault && standing.looksHealthy();
        if (isImpaired) {
            fillImpaired(x, y, width, height);
        } else {
            fill(standing, x, y, width, height);
        }
        String word = isImpaired ? TEXTS.text("standing.impaired", nameOf(standing)) : nameOf(standing);
        if (builder.widthOf(word) + em < width) {
            if (isImpaired || standing == NodeRole.AWAY) {
                builder.box(x, y, builder.widthOf(word) + em, height, ThemeColour.SURFACE);
            }
            builder.text(
                    x + em / 2,
                    y + height / 2,
                    word,
                    standing == NodeRole.LEADER && !isImpaired ? ThemeColour.SURFACE : ThemeColour.TEXT);
        }
    }

    private void fillImpaired(double x, double y, double width, double height) {
        builder.hatch(x, y, width, height, ThemeColour.WAITING);
        builder.outline(x, y, width, height, ThemeColour.WAITING, false);
    }

    private void fill(NodeRole standing, double x, double y, double width, double height) {
        switch (standing) {
            case LEADER -> builder.box(x, y, width, height, ThemeColour.HELD);
            case FOLLOWER -> builder.box(x, y, width, height, ThemeColour.TRACK);
            case CANDIDATE -> builder.box(x, y, width, height, ThemeColour.WAITING, 0.45);
            case AWAY -> builder.hatch(x, y, width, height, ThemeColour.ALARM);
            case UNSEEN -> builder.outline(x, y, width, height, ThemeColour.MUTED, true);
        }
    }

    /** Draws the legend in one line, whose middle is at {@code y}. */
    public void legend(double y) {
        Map<String, DoubleConsumer> samples = legendSamples(y - 0.4 * em, 1.4 * em, 0.8 * em);
        double width = samples.keySet().stream().mapToDouble(this::legendWidth).sum();
        // In a narrow window, the legend also takes the room below the names of the lanes.
        double x = Math.max(0, Math.min(axis.left(), builder.width() - width));
        for (var sample : samples.entrySet()) {
            sample.getValue().accept(x);
            builder.text(x + 1.8 * em, y, sample.getKey(), ThemeColour.MUTED);
            x += legendWidth(sample.getKey());
        }
    }

    /** Returns each text of the legend, with what draws its sample at a horizontal position. */
    private Map<String, DoubleConsumer> legendSamples(double y, double width, double height) {
        Map<String, DoubleConsumer> samples = new LinkedHashMap<>();
        for (NodeRole role : NodeRole.values()) {
            samples.put(nameOf(role), x -> fill(role, x, y, width, height));
        }
        if (!faults.isEmpty()) {
            samples.put(TEXTS.text("legend.fault"), x -> fillImpaired(x, y, width, height));
        }
        samples.put(
                TEXTS.text("legend.outage"),
                x -> builder.box(x, y, width, height, ThemeColour.ALARM, OutageBands.OPACITY));
        return samples;
    }

    private double legendWidth(String text) {
        return 2.4 * em + builder.widthOf(text);
    }
}
