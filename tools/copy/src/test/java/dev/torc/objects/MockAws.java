package dev.torc.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** STS, which gives one role for one token, and a bucket with Object Lock into which only this role may write. */
final class MockAws implements AutoCloseable {
    static final String ROLE = "arn:aws:iam::123456789012:role/backups";
    static final String TOKEN = "token-of-the-service-account";

    private static final String CREDENTIALS = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>role-key</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>
            <SessionToken>role-session</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

    /** The path and the length of each object or part that was accepted. */
    final List<String> uploads = new CopyOnWriteArrayList<>();

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    MockAws() throws IOException {
        server.createContext("/", MockAws::sts);
        server.createContext("/locked", this::s3);
        server.start();
    }

    /** Returns the address of both services. The bucket is {@code locked}. */
    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void sts(HttpExchange call) throws IOException {
        String form = URLDecoder.decode(new String(call.getRequestBody().readAllBytes(), ISO_8859_1), ISO_8859_1);
        if (List.of(form.split("&")).containsAll(List.of("RoleArn=" + ROLE, "WebIdentityToken=" + TOKEN))) {
            answer(call, 200, CREDENTIALS);
        } else {
            answer(call, 403, "<ErrorResponse>" + error("Not authorized to take the role") + "</ErrorResponse>");
        }
    }

    private void s3(HttpExchange call) throws IOException {
        MessageDigest sum = md5();
        long length = content(call, sum);
        byte[] digest = sum.digest();
        if (!header(call, "Authorization").contains("Credential=role-key/")
                || !header(call, "X-Amz-Security-Token").equals("role-session")) {
            answer(call, 403, error("Access Denied"));
        } else if (!call.getRequestMethod().equals("PUT")) {
            answer(call, 200, "<Result><UploadId>1</UploadId></Result>");
        } else if (!header(call, "Content-MD5").equals(Base64.getEncoder().encodeToString(digest))) {
            answer(call, 400, error("a bucket with Object Lock needs the checksum of each upload"));
        } else {
            uploads.add(call.getRequestURI().getPath() + " " + length);
            answer(call, 200, "");
        }
    }

    /** Reads a body and returns its content's length. Without TLS, the SDK sends it in signed chunks. */
    private static long content(HttpExchange call, MessageDigest sum) throws IOException {
        InputStream in = call.getRequestBody();
        if (!header(call, "X-Amz-Content-Sha256").startsWith("STREAMING")) {
            byte[] whole = in.readAllBytes();
            sum.update(whole);
            return whole.length;
        }
        long length = 0;
        for (String head = line(in); !head.startsWith("0;"); head = line(in)) {
            byte[] chunk = in.readNBytes(Integer.parseInt(head.substring(0, head.indexOf(';')), 16));
            sum.update(chunk);
            length += chunk.length;
            line(in);
        }
        return length;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n' && next >= 0; next = in.read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String header(HttpExchange call, String name) {
        return String.valueOf(call.getRequestHeaders().getFirst(name));
    }

    private static String error(String message) {
        return "<Error><Code>Refused</Code><Message>" + message + "</Message></Error>";
    }

    private static void answer(HttpExchange call, int status, String body) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            call.getResponseBody().write(body.getBytes(ISO_8859_1));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
