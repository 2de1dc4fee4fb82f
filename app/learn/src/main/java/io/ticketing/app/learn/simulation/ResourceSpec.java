package io.ticketing.app.learn.simulation;

import java.util.OptionalLong;

/** A resource at the start. Without a value, it only accepts or rejects writes. */
public record ResourceSpec(String name, boolean fencing, OptionalLong value) {}
