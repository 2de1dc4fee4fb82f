package io.ticketing.app.drill;

import java.io.IOException;

/** Does to nodes what a drill asks for. */
public interface FaultInjector {
    /**
     * Does it, to the node at this slot, and says when it began. May wait, for somebody who does it by hand.
     *
     * @throws IOException with a sentence for people, if it cannot be done
     */
    Injection inject(Fault fault, int leaderSlot) throws IOException, InterruptedException;

    /** Lets a node that was paused or ended be there again. */
    void repair() throws IOException;
}
