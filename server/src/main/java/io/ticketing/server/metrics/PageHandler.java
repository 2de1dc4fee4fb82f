package io.ticketing.server.metrics;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

/** Answers one HTTP request and closes the connection. */
final class PageHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final HttpPages pages;

    PageHandler(HttpPages pages) {
        this.pages = pages;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        Page page = pageFor(request);
        FullHttpResponse response = responseOf(page);
        if (request.method().equals(HttpMethod.HEAD)) {
            response = response.replace(Unpooled.EMPTY_BUFFER);
        }
        var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private Page pageFor(FullHttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return Page.text(HttpResponseStatus.BAD_REQUEST, "This is not a valid HTTP request.\n");
        }
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            return Page.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and HEAD are supported.\n");
        }
        String accept = request.headers().get(HttpHeaderNames.ACCEPT, "");
        return pages.at(pathOf(request.uri()), accept);
    }

    private static String pathOf(String uri) {
        int query = uri.indexOf('?');
        return query < 0 ? uri : uri.substring(0, query);
    }

    private static FullHttpResponse responseOf(Page page) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, page.status, Unpooled.wrappedBuffer(page.body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.contentType)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, page.body.length)
                // A page may quote keys, which a browser must never take for HTML.
                .set("X-Content-Type-Options", "nosniff")
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        return response;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
