package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a message is on the stage at one instant.
 *
 * @param reached the share of its way that the message has covered; 0 if it has not been sent yet
 * @param fate how its latest movement ends
 */
record Flight(Message message, double reached, SceneEvent.Fate fate, boolean isMoving) {
    /** The share of its way at which a message hangs or is lost. */
    static final double MIDWAY = 0.5;

    /** Returns the messages that hang in the network and those of the last step, oldest first. */
    static List<Flight> at(Playhead playhead) {
        Map<Long, Flight> flights = new LinkedHashMap<>();
        for (Message message : playhead.beforeLastStep().delayed()) {
            flights.put(message.id(), new Flight(message, MIDWAY, SceneEvent.Fate.DELAYED, false));
        }
        for (int i = 0; i < playhead.lastStep().size(); i++) {
            double share = playhead.shareOf(i);
            for (SceneEvent event : playhead.lastStep().get(i).events()) {
                if (event instanceof SceneEvent.Travel travel && (share > 0 || !travel.wasDelayed())) {
                    flights.put(travel.message().id(), of(travel, share));
                }
            }
        }
        // A delayed message can also vanish without moving, when its connection closes.
        List<Message> delayed = playhead.scene().delayed();
        return flights.values().stream()
                .filter(flight ->
                        flight.isMoving || flight.fate != SceneEvent.Fate.DELAYED || delayed.contains(flight.message))
                .toList();
    }

    /** Returns where the message is when this share of its movement has been played. */
    static Flight of(SceneEvent.Travel travel, double share) {
        double from = travel.wasDelayed() ? MIDWAY : 0;
        double to = travel.fate() == SceneEvent.Fate.DELIVERED ? 1 : MIDWAY;
        double eased = share * share * (3 - 2 * share);
        return new Flight(travel.message(), from + eased * (to - from), travel.fate(), share < 1);
    }

    boolean isSent() {
        return reached > 0;
    }

    /** Returns the label, which does not give the fate away while the message moves. */
    Phrase label(double size) {
        return SceneLabels.message(message.content(), isMoving ? SceneEvent.Fate.DELIVERED : fate, size);
    }

    /** Draws the way that the message has covered, which ends in an envelope, an arrowhead or a cross. */
    void draw(Sketch sketch, Polyline covered, double scale) {
        ThemeColour colour = label(1).colour();
        if (!isMoving && fate == SceneEvent.Fate.DELIVERED) {
            sketch.arrow(covered, colour, 4 * scale);
            return;
        }
        sketch.line(covered, colour, 4 * scale);
        Sketch tip = sketch.at(covered.points().getLast(), scale);
        if (!isMoving && fate == SceneEvent.Fate.LOST) {
            Symbols.cross(tip);
        } else {
            Symbols.envelope(tip, colour);
        }
    }
}
