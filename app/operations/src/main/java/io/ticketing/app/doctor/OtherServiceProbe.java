package io.ticketing.app.doctor;

import io.ticketing.app.words.AppProblem;
import io.ticketing.net.BlockingDialer;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Identifies the service on a port that did not send Ticketing's greeting, by trying HTTP, TLS and Ticketing's observer
 * (monitoring) protocol in turn.
 */
final class OtherServiceProbe {
    private static final byte[] WEB_REQUEST =
            "GET / HTTP/1.0\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String WEB_ANSWER = "HTTP/";

    private final HostPort address;
    private final DoctorRequest request;

    OtherServiceProbe(HostPort address, DoctorRequest request) {
        this.address = address;
        this.request = request;
    }

    /** Returns what the service is and how to connect instead, or empty if it cannot be identified. */
    Optional<Problem> advice() throws InterruptedException {
        if (isWebServer()) {
            return Optional.of(AppProblem.of("doctor.port.web"));
        }
        if (speaksTls()) {
            return Optional.of(AppProblem.of("doctor.port.tls"));
        }
        return isObserverPort() ? Optional.of(AppProblem.of("doctor.port.observer")) : Optional.empty();
    }

    private boolean isWebServer() {
        try (Socket socket = dial(SocketFactory.getDefault())) {
            socket.getOutputStream().write(WEB_REQUEST);
            byte[] start = socket.getInputStream().readNBytes(WEB_ANSWER.length());
            return new String(start, StandardCharsets.US_ASCII).equals(WEB_ANSWER);
        } catch (IOException silent) {
            return false;
        }
    }

    private Socket dial(SocketFactory sockets) throws IOException {
        List<InetAddress> found = List.of(InetAddress.getAllByName(address.host()));
        return BlockingDialer.connect(found, address.port(), request.timeout(), (one, timeoutMillis) -> {
            Socket socket = sockets.createSocket();
            try {
                socket.setSoTimeout((int) request.timeout().toMillis());
                socket.connect(one, timeoutMillis);
                return socket;
            } catch (IOException failed) {
                socket.close();
                throw failed;
            }
        });
    }

    /** Returns whether the port uses TLS. An untrusted certificate proves that just as well as a trusted one. */
    private boolean speaksTls() {
        try (SSLSocket socket = (SSLSocket) dial(SSLSocketFactory.getDefault())) {
            socket.startHandshake();
            return true;
        } catch (SSLException refused) {
            return refused.getCause() instanceof CertificateException;
        } catch (IOException silent) {
            return false;
        }
    }

    private boolean isObserverPort() throws InterruptedException {
        try (ObserverProbe probe = new ObserverProbe(address, request)) {
            return probe.isObserverPort();
        }
    }
}
