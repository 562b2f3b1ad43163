package io.suanpan.feed.sink;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests as Standard Webhooks describes, with HMAC-SHA256. With several secrets, a request has a signature for each. */
public final class WebhookSigner {
    /** Environment variable with the secrets. */
    public static final String VARIABLE = "SUANPAN_WEBHOOK_SECRET";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int LEAST_BYTES = 24;
    private static final int MOST_BYTES = 64;

    private final List<Mac> macs;

    /**
     * Reads secrets.
     *
     * @param secrets separated by spaces; null = the variable is not set
     * @throws IllegalArgumentException if there is none, or one has another form
     */
    public WebhookSigner(final String secrets) {
        macs = Stream.of(Objects.requireNonNullElse(secrets, "").strip().split("\\s+", -1)).map(WebhookSigner::mac).toList();
    }

    /** Value of the header {@code webhook-signature}. */
    String sign(final String id, final long timeS, final byte[] body) {
        return macs.stream().map(mac -> {
            mac.update((id + '.' + timeS + '.').getBytes(StandardCharsets.US_ASCII));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        }).collect(Collectors.joining(" "));
    }

    private static Mac mac(final String secret) {
        final byte[] key = secret.matches("whsec_([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}(==)?|[A-Za-z0-9+/]{3}=?)?")
            ? Base64.getDecoder().decode(secret.substring(secret.indexOf('_') + 1)) : new byte[0];
        if (key.length < LEAST_BYTES || key.length > MOST_BYTES) {
            throw new IllegalArgumentException(VARIABLE + ": must be whsec_ and " + LEAST_BYTES + " to " + MOST_BYTES
                + " bytes in Base64. Make one with: echo whsec_$(head -c 32 /dev/urandom | base64)");
        }
        try {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks " + ALGORITHM, e);
        }
    }
}
