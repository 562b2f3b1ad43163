package io.suanpan.iso8583;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import com.solab.iso8583.MessageFactory;
import com.solab.iso8583.parse.FieldParseInfo;
import com.typesafe.config.Config;
import java.io.UnsupportedEncodingException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads requests and writes responses with j8583. Each byte is one character, so binary fields pass too. Thread-safe. */
final class MessageCodec {
    static final int LAST_FIELD = 128;

    private static final String CHARSET = StandardCharsets.ISO_8859_1.name();
    private static final int TYPE_BYTES = 4;
    private static final int HEX_BITMAP_BYTES = 16;
    private static final int RESPONSE_BIT = 0x10;
    /** A TPDU has this byte, then 2 bytes of the destination and 2 bytes of the source. */
    private static final byte TPDU_ID = 0x60;
    private static final int TPDU_BYTES = 5;
    /** Fields that a response repeats. Tracks, PIN and chip data are not among them. */
    private static final int[] ECHOED = {2, 3, 4, 7, 11, 12, 13, 15, 23, 25, 32, 33, 37, 41, 42, 49, 70, 90, 95, 102, 103};

    private final MessageFactory<IsoMessage> factory = new MessageFactory<>();
    private final Map<Integer, FieldParseInfo> fields = new HashMap<>();
    private final Set<String> requestTypes = new HashSet<>();
    private final int headerBytes;
    private final boolean hasBinaryBitmap;
    private final boolean swapsTpdu;

    MessageCodec(final Config config, final int headerBytes, final boolean hasBinaryBitmap) {
        this.headerBytes = headerBytes;
        this.hasBinaryBitmap = hasBinaryBitmap;
        swapsTpdu = headerBytes >= TPDU_BYTES && config.getBoolean("swap-tpdu");
        for (int field = 2; field <= LAST_FIELD; field++) {
            fields.put(field, format(field, config.getString("fields." + field)));
        }
        IsoSettings.require(fields.get(CardMessage.RESPONSE_CODE).getLength() == 2, "fields.39: must be 2, as in ISO 8583:1987");
        factory.setCharacterEncoding(CHARSET);
        factory.setUseBinaryBitmap(hasBinaryBitmap);
        for (int messageClass = 1; messageClass <= 8; messageClass++) {
            for (final String function : List.of("00", "01", "20", "21")) {
                final String type = "0" + messageClass + function;
                requestTypes.add(type);
                factory.setParseMap(Integer.parseInt(type, 16), fields);
            }
        }
    }

    /** Reads a request; null = the bytes are no request of this field map. */
    CardMessage decode(final byte[] bytes) {
        final int bitmap = headerBytes + TYPE_BYTES;
        // j8583 would log a message of an unknown type, with its card data.
        if (bytes.length <= bitmap || !requestTypes.contains(new String(bytes, headerBytes, TYPE_BYTES, StandardCharsets.ISO_8859_1))) {
            return null;
        }
        try {
            final IsoMessage parsed = factory.parseMessage(bytes, headerBytes);
            parsed.setForceSecondaryBitmap(hasBinaryBitmap ? bytes[bitmap] < 0 : bytes[bitmap] >= '8');
            return isExact(parsed, bytes) ? new CardMessage(parsed) : null;
        } catch (final ParseException | UnsupportedEncodingException | RuntimeException e) {
            return null;
        }
    }

    byte[] encode(final CardMessage request, final Response response) {
        final IsoMessage out = new IsoMessage();
        out.setCharacterEncoding(CHARSET);
        out.setIsoHeader(request.parsed.getIsoHeader());
        out.setType(request.type() | RESPONSE_BIT);
        out.setBinaryBitmap(hasBinaryBitmap);
        out.setForceSecondaryBitmap(request.parsed.getForceSecondaryBitmap());
        for (final int field : ECHOED) {
            set(out, field, request.has(field) ? request.text(field) : null);
        }
        set(out, CardMessage.APPROVAL_CODE, response.approval());
        set(out, CardMessage.RESPONSE_CODE, response.code());
        set(out, CardMessage.ADDITIONAL_RESPONSE, response.detail());
        final byte[] bytes = out.writeData();
        if (swapsTpdu && bytes[0] == TPDU_ID) {
            final ByteBuffer header = ByteBuffer.wrap(bytes);
            header.putInt(1, Integer.rotateLeft(header.getInt(1), Short.SIZE));
        }
        return bytes;
    }

    private static FieldParseInfo format(final int field, final String text) {
        if (text.matches("L{2,4}VAR")) {
            return FieldParseInfo.getInstance(IsoType.valueOf(text), 0, CHARSET, false);
        }
        IsoSettings.require(text.matches("[1-9][0-9]{0,2}"),
            "fields." + field + ": must be 1 to 999, LLVAR, LLLVAR or LLLLVAR, is " + text);
        return FieldParseInfo.getInstance(IsoType.ALPHA, Integer.parseInt(text), CHARSET, false);
    }

    /** Packs the message again, because j8583 accepts extra bytes and letters in lengths. Both mean that fields have shifted. */
    private boolean isExact(final IsoMessage parsed, final byte[] bytes) {
        final byte[] expected = bytes.clone();
        final int hexBytes = hasBinaryBitmap ? 0 : HEX_BITMAP_BYTES * (parsed.getForceSecondaryBitmap() ? 2 : 1);
        for (int i = headerBytes + TYPE_BYTES; i < headerBytes + TYPE_BYTES + hexBytes; i++) {
            expected[i] = (byte) Character.toUpperCase(expected[i]);
        }
        return Arrays.equals(expected, parsed.writeData());
    }

    private void set(final IsoMessage out, final int field, final String value) {
        if (value != null) {
            out.setValue(field, value, fields.get(field).getType(), fields.get(field).getLength());
        }
    }
}
