package io.ticketing.app.insight;

/** What happened in one part of a window. */
final class Slot {
    final long index;
    final Samples waits = new Samples();
    final Samples holds = new Samples();
    int waited;
    int timeOuts;
    int busy;
    int expiries;
    int handOvers;
    int mostWaiting;

    /** @param index how many lengths of a slot lie between the clock's origin and its beginning */
    Slot(long index) {
        this.index = index;
    }
}
