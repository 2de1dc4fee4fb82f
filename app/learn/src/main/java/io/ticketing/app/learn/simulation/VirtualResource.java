package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.ResourceState;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The storage that a lock protects. Reads pass its fence as writes do. Otherwise a former holder could write between
 * the new holder's read and write, and that update would be lost.
 */
final class VirtualResource {
    private final String name;
    private final Consumer<Verdict> onVerdict;
    private final Fence fence = new Fence();
    private boolean fencing;
    private OptionalLong value;
    private OptionalLong correctValue;
    private boolean overwritten;

    VirtualResource(ResourceSpec spec, Consumer<Verdict> onVerdict) {
        this.name = spec.name();
        this.onVerdict = onVerdict;
        this.fencing = spec.fencing();
        this.value = spec.value();
        this.correctValue = spec.value();
    }

    void setFencing(boolean fencing) {
        this.fencing = fencing;
    }

    Content read(long token) {
        return admits(token) ? new Content.Value(value.orElseThrow()) : rejection(token);
    }

    /** Stores the value of a write, with which its client meant to add {@code change}. */
    Content write(Content.Write write, long change) {
        if (!admits(write.token())) {
            return rejection(write.token());
        }
        if (write.value().isPresent()) {
            value = write.value();
            correctValue = OptionalLong.of(correctValue.orElseThrow() + change);
        } else {
            overwritten = write.token() != fence.highestToken();
        }
        return Content.Plain.ACCEPTED;
    }

    private boolean admits(long token) {
        Verdict verdict = fence.admit(token, fencing);
        onVerdict.accept(verdict);
        return verdict == Verdict.ACCEPTED;
    }

    private Content rejection(long token) {
        return new Content.Rejected(token, fence.highestToken());
    }

    ResourceState state() {
        return new ResourceState(name, fencing, fence.highestToken(), value, correctValue, overwritten);
    }
}
