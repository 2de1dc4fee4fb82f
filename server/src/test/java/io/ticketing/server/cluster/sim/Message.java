package io.ticketing.server.cluster.sim;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.NotServed;

/** A message from a node to a client. */
sealed interface Message {
    record Answered(long request, Effect.Reply reply) implements Message {}

    record Refused(long request, NotServed why) implements Message {}

    record Leader(int slot) implements Message {}
}
