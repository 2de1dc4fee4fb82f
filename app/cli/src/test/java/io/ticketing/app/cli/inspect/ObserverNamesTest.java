package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full observer port displaces observers with the most common name, so forgotten commands need their own names. */
class ObserverNamesTest {
    @Test
    void commandsThatRunUntilStoppedDifferFromTheOthers(@TempDir Path folder) throws IOException {
        assertThat(List.of(nameOf("watch"), nameOf("record", folder.resolve("r").toString()), nameOf("diagnose")))
                .containsExactly("ticketing watch", "ticketing record", "ticketing command line");
    }

    private static String nameOf(String... command) throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout(60_000);
            // With --observer, the first connection would only ask for the client address.
            Stream<String> where =
                    Stream.of("--server=127.0.0.1:" + (port.getLocalPort() - HostPort.OBSERVER_PORT_OFFSET));
            try (var _ = new RunningCommand(
                            Stream.concat(Stream.of(command), where).toArray(String[]::new));
                    Socket observer = port.accept()) {
                return ObserverRequest.parseDelimitedFrom(observer.getInputStream())
                        .getHello()
                        .getObserverName();
            }
        }
    }
}
