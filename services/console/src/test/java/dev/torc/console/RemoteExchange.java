package dev.torc.console;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** A request that seems to come from another machine. There is no connection. */
final class RemoteExchange extends HttpExchange {
    private final Headers request = new Headers();
    private final Headers reply = new Headers();
    private final URI uri;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final String method;
    private ByteArrayInputStream sent = new ByteArrayInputStream(new byte[0]);
    private int sentLength;
    private int status = -1;

    RemoteExchange(String method, String path, String... headers) {
        this.method = method;
        uri = URI.create(path);
        request.set("Host", "localhost");
        for (int i = 0; i < headers.length; i += 2) {
            request.set(headers[i], headers[i + 1]);
        }
    }

    /** Gives the request a body of JSON, whose length no header tells. */
    RemoteExchange with(byte[] json) {
        request.set("Content-Type", "application/json");
        sent = new ByteArrayInputStream(json);
        sentLength = json.length;
        return this;
    }

    /** Returns how many bytes of the body the console has read. */
    int bytesRead() {
        return sentLength - sent.available();
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return new InetSocketAddress("192.0.2.7", 1234);
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return new InetSocketAddress("192.0.2.8", 80);
    }

    @Override
    public Headers getRequestHeaders() {
        return request;
    }

    @Override
    public Headers getResponseHeaders() {
        return reply;
    }

    @Override
    public URI getRequestURI() {
        return uri;
    }

    @Override
    public String getRequestMethod() {
        return method;
    }

    @Override
    public HttpContext getHttpContext() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}

    @Override
    public InputStream getRequestBody() {
        return sent;
    }

    @Override
    public OutputStream getResponseBody() {
        return body;
    }

    @Override
    public void sendResponseHeaders(int code, long length) {
        status = code;
    }

    @Override
    public int getResponseCode() {
        return status;
    }

    @Override
    public String getProtocol() {
        return "HTTP/1.1";
    }

    @Override
    public @Nullable Object getAttribute(String name) {
        return null;
    }

    @Override
    public void setAttribute(String name, Object value) {}

    @Override
    public void setStreams(InputStream in, OutputStream out) {}

    @Override
    public @Nullable HttpPrincipal getPrincipal() {
        return null;
    }
}
