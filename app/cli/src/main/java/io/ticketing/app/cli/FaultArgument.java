package io.ticketing.app.cli;

import io.ticketing.app.drill.Fault;
import picocli.CommandLine;

/** Reads a fault. */
final class FaultArgument implements CommandLine.ITypeConverter<Fault> {
    @Override
    public Fault convert(String text) {
        return Fault.of(text)
                .orElseThrow(() -> new CommandLine.TypeConversionException(
                        "There is no fault " + text + "; it is one of " + Fault.labels() + "."));
    }
}
