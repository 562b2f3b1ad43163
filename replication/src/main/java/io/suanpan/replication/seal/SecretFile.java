package io.suanpan.replication.seal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Text of a file with secrets, in PEM: for each an EC key in PKCS#8, and a certificate of that key, which DTLS needs. Stateless. */
final class SecretFile {
    private static final String KEY = "PRIVATE KEY";
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String SIGNATURE = "SHA256withECDSA";
    private static final int PEM_COLUMNS = 64;
    // Tags and values of DER.
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int TEXT = 0x0C;
    private static final int SHORT_TIME = 0x17;
    private static final int LONG_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int LONG_LENGTH = 0x80;
    private static final String ECDSA_WITH_SHA256 = "06082a8648ce3d040302";
    private static final String COMMON_NAME = "0603550403";

    private SecretFile() {}

    /** Returns the text of a new secret. */
    static String generate() throws GeneralSecurityException {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        final KeyPair pair = generator.generateKeyPair();
        return pem(KEY, pair.getPrivate().getEncoded()) + pem(CERTIFICATE, certificate(pair));
    }

    /** Returns the secrets of a text, at least one. */
    static List<Credential> parse(final String text) throws GeneralSecurityException, IOException {
        final List<PrivateKey> keys = keys(text);
        final List<X509Certificate> certificates = certificates(text);
        if (keys.isEmpty() || keys.size() != certificates.size()) {
            throw new KeyException("it has " + keys.size() + " keys and " + certificates.size() + " certificates");
        }
        final List<Credential> credentials = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            final Signature check = Signature.getInstance(SIGNATURE);
            check.initVerify(certificates.get(i).getPublicKey());
            if (!check.verify(sign(new byte[0], keys.get(i)))) {
                throw new KeyException("a certificate is not that of its key");
            }
            credentials.add(new Credential(keys.get(i), certificates.get(i)));
        }
        return List.copyOf(credentials);
    }

    static List<PrivateKey> keys(final String text) throws GeneralSecurityException {
        final List<PrivateKey> keys = new ArrayList<>();
        for (final byte[] block : blocks(KEY, text)) {
            keys.add(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(block)));
        }
        return keys;
    }

    static List<X509Certificate> certificates(final String text) throws GeneralSecurityException {
        final List<X509Certificate> certificates = new ArrayList<>();
        for (final byte[] block : blocks(CERTIFICATE, text)) {
            certificates
                .add((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
        }
        return certificates;
    }

    /** Encodes the least that RFC 5280 allows: version 1, self-signed, without an end. The JDK has no API that writes a certificate. */
    private static byte[] certificate(final KeyPair pair) throws GeneralSecurityException {
        final byte[] algorithm = der(SEQUENCE, HexFormat.of().parseHex(ECDSA_WITH_SHA256));
        final byte[] name = der(SEQUENCE,
            der(SET, der(SEQUENCE, HexFormat.of().parseHex(COMMON_NAME), der(TEXT, ascii("suanpan-cluster")))));
        final byte[] validity = der(SEQUENCE, der(SHORT_TIME, ascii("000101000000Z")), der(LONG_TIME, ascii("99991231235959Z")));
        final byte[] signed = der(SEQUENCE, der(INTEGER, new byte[] {1}), algorithm, name, validity, name, pair.getPublic().getEncoded());
        return der(SEQUENCE, signed, algorithm, der(BITS, new byte[1], sign(signed, pair.getPrivate())));
    }

    private static byte[] sign(final byte[] bytes, final PrivateKey key) throws GeneralSecurityException {
        final Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(bytes);
        return signature.sign();
    }

    private static byte[] der(final int tag, final byte[]... parts) {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        List.of(parts).forEach(content::writeBytes);
        final int length = content.size();
        final ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (length >>> Byte.SIZE != 0) {
            value.write(LONG_LENGTH | 2);
            value.write(length >>> Byte.SIZE);
        } else if (length >= LONG_LENGTH) {
            value.write(LONG_LENGTH | 1);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String pem(final String label, final byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(PEM_COLUMNS, ascii("\n")).encodeToString(bytes) + "\n-----END "
            + label + "-----\n";
    }

    private static List<byte[]> blocks(final String label, final String text) {
        return Pattern.compile("-----BEGIN " + label + "-----([^-]+)-----END " + label + "-----").matcher(text).results()
            .map(block -> Base64.getMimeDecoder().decode(block.group(1))).toList();
    }
}
