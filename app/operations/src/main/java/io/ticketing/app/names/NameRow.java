package io.ticketing.app.names;

/**
 * A row of a {@link NameTable}.
 *
 * @param prefix what the service's keys begin with; empty for none
 * @param addresses the range that its clients come from, such as 10.0.3.0/24; empty for none
 */
public record NameRow(String prefix, String addresses, Service service) {}
