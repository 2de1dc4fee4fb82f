package io.ticketing.app.learn.simulation.scene;

/**
 * One message between two parties.
 *
 * @param id a number that is unique within a run, by which a delayed message is recognized when it arrives
 */
public record Message(long id, Party from, Party to, Content content) {}
