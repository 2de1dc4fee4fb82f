package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.LockService;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import java.util.List;

/** Shows what happens to and between nodes. Messages that are sent together travel in one transition. */
final class NodeEvents {
    private final LockService.Listener listener;

    NodeEvents(LockService.Listener listener) {
        this.listener = listener;
    }

    void mark(VirtualNode node, SceneEvent.Kind kind) {
        listener.show(List.of(new SceneEvent.Mark(new Party.Node(node.slot()), kind)));
    }

    /** Shows a request to each receiver. A request is lost if the sender cannot reach its receiver. */
    void requests(VirtualNode sender, List<VirtualNode> receivers, Content content) {
        show(receivers.stream()
                .map(receiver -> travel(sender, receiver, content))
                .toList());
    }

    /** Shows the replies of the receivers that the sender's request has reached. */
    void replies(VirtualNode sender, List<VirtualNode> receivers, Content content) {
        show(receivers.stream()
                .filter(sender::reaches)
                .map(receiver -> travel(receiver, sender, content))
                .toList());
    }

    private SceneEvent travel(VirtualNode from, VirtualNode to, Content content) {
        Message message =
                new Message(listener.nextMessageId(), new Party.Node(from.slot()), new Party.Node(to.slot()), content);
        return new SceneEvent.Travel(
                message, false, from.reaches(to) ? SceneEvent.Fate.DELIVERED : SceneEvent.Fate.LOST);
    }

    private void show(List<SceneEvent> events) {
        if (!events.isEmpty()) {
            listener.show(events);
        }
    }
}
