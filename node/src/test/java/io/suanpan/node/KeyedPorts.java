package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.access.Keys;
import io.suanpan.access.Wire;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.nights.NightsResource;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import io.suanpan.text.CommandParser;
import io.suanpan.text.TextFault;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** Both ports of a node in this process, and clients that send the same JSON to either. */
final class KeyedPorts implements AutoCloseable {
    /** Result of a request that the role of its key does not allow. */
    static final String REFUSED = "refused";
    /** Option of the TCP port. */
    static final int LOCAL = 1;

    private static final Pattern RESULT = Pattern.compile("\"result\":\"(\\w+)\"");
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int GREETING_BYTES = 40;
    private static final int HEADER_BYTES = 16;
    private static final int NOT_ALLOWED = 6;

    final Node node;
    private final HttpDoor http;
    private final TcpDoor tcp;

    KeyedPorts(final Node node, final Keys keys) throws IOException {
        this.node = node;
        final HttpContext context = new HttpContext().port(0).keys(keys);
        NightsResource.offer(node, () -> 0, context);
        http = new HttpDoor(context, node);
        tcp = new TcpDoor(new TcpContext().port(0).keys(keys), node);
        http.open();
        tcp.open();
    }

    static CommandBatch batch(final String json) {
        final CommandBatch batch = CommandBatch.onHeap(16);
        final byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        try {
            new CommandParser(false).parse(bytes, 0, bytes.length, batch);
        } catch (final TextFault fault) {
            throw new AssertionError(json, fault);
        }
        return batch;
    }

    SuanpanClient client(final String key) {
        return SuanpanClient.at("127.0.0.1:" + tcp.port()).key(key).connect();
    }

    /** Sends a GET, or a POST if there is a body. */
    HttpResponse<String> http(final String key, final String path, final String body) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http.port() + path))
            .header("Authorization", "Bearer " + key);
        if (body != null) {
            request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
        }
        return CLIENT.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    /** The result that decides a request, or {@link #REFUSED}. */
    String overHttp(final String key, final String json) {
        final HttpResponse<String> answer = http(key, "/v1/commands", json);
        return answer.body().contains("role_too_low") ? REFUSED
            : decisive(RESULT.matcher(answer.body()).results().map(found -> found.group(1)), answer.body());
    }

    /** As {@link #overHttp}. Other refusals are their status and text. */
    String overTcp(final String key, final CommandBatch batch, final int options) {
        final byte[] frames = new byte[batch.count() * CommandFrame.BYTES];
        batch.buffer().getBytes(0, frames);
        final int length = HEADER_BYTES + (options == LOCAL ? Long.BYTES : 0) + frames.length;
        final ByteBuffer request = ByteBuffer.allocate(GREETING_BYTES + length).order(ByteOrder.LITTLE_ENDIAN)
            .put("SPTP".getBytes(StandardCharsets.US_ASCII)).putInt(1).put(HexFormat.of().parseHex(key))
            .putInt(length).putShort((short) batch.count()).putShort((short) options).putLong(1);
        request.position(request.limit() - frames.length).put(frames);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), tcp.port())) {
            socket.getOutputStream().write(request.array());
            final InputStream in = socket.getInputStream();
            final ByteBuffer header = ByteBuffer.wrap(in.readNBytes(GREETING_BYTES + HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
            final byte[] body = in.readNBytes(header.getInt(GREETING_BYTES) - HEADER_BYTES);
            final int status = header.getShort(GREETING_BYTES + 4);
            final String text = new String(body, StandardCharsets.UTF_8);
            if (status != 0 || options == Wire.ROOM) {
                return status == NOT_ALLOWED && text.contains("has the role") ? REFUSED : status + " " + text;
            }
            final int count = header.getShort(GREETING_BYTES + 6);
            assertEquals(batch.count() - batch.references(), count);
            return decisive(IntStream.range(0, count).mapToObj(
                i -> ResultCode.ofNumber(ResultFrame.resultCode(new UnsafeBuffer(body), i * ResultFrame.BYTES)).text()), "none");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String decisive(final Stream<String> results, final String otherwise) {
        return results.filter(result -> !result.equals(ResultCode.LINKED_EVENT_FAILED.text())).findFirst().orElse(otherwise);
    }

    @Override
    public void close() {
        tcp.close();
        http.close();
    }
}
