package io.ticketing.client;

/**
 * Receives the exact bytes of one request and its replies. The methods are called on the client's I/O thread and must
 * not block.
 */
public interface WireTap {
    /** An instance that ignores all requests and replies. */
    WireTap NONE = new WireTap() {
        @Override
        public void sent(byte[] frame) {}

        @Override
        public void received(byte[] frame) {}
    };

    /** Called when the request's frame is written, once for each attempt. */
    void sent(byte[] frame);

    /** Called when a reply to the request arrives. */
    void received(byte[] frame);
}
