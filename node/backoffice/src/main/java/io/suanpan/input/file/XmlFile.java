package io.suanpan.input.file;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Cursor over an ISO 20022 document, on the JDK's StAX. It reads no DTD and no other file, and keeps {@link InputLimits}.
 *
 * <p>{@link #nextChild()} moves to a child. The caller then does one of three things: {@link #element()}, {@link #skip()}, or
 * {@code nextChild()} until it returns false. At the end of the document, the rest of the file is verified.
 */
public final class XmlFile {
    private static final String DOCUMENT = "Document";

    private final String file;
    private final Set<String> names = new HashSet<>();
    private XMLStreamReader xml;
    /** Characters that the parser has taken since its last event. It keeps a whole tag or comment in memory. */
    private long pending;
    private int depth;
    private int documentDepth;
    private long recordCharacters;
    private int recordElements;

    private XmlFile(final String file) {
        this.file = file;
    }

    /**
     * Moves into the element {@code Document}, which may stand in an envelope.
     *
     * @param text    from {@link InputFile#openXml}; the caller closes it
     * @param messages kinds of message, such as {@code camt.053}, of any version
     * @throws BadInputException if the file is not XML, or has another message
     */
    public static XmlFile open(final InputFile text, final String... messages) throws IOException {
        final String message = String.join(" or ", messages);
        final String start = text.peek();
        if (!start.stripLeading().startsWith("<")) {
            throw new BadInputException(text.name() + ": must be " + message + " in XML; begins with " + BadInputException.quote(start)
                + text.reading());
        }
        final XmlFile opened = new XmlFile(text.name());
        opened.start(text.reader(), start.length() - start.stripLeading().length(), start.stripLeading().startsWith("<?xml"));
        while (opened.xml.getEventType() != XMLStreamConstants.START_ELEMENT || !opened.name().equals(DOCUMENT)) {
            if (opened.next() == XMLStreamConstants.END_DOCUMENT) {
                throw new BadInputException(text.name() + ": must be " + message + "; has no element " + DOCUMENT);
            }
        }
        opened.documentDepth = opened.depth;
        final String namespace = Objects.requireNonNullElse(opened.xml.getNamespaceURI(), "");
        if (!namespace.isEmpty() && Stream.of(messages).noneMatch(namespace::contains)) {
            throw opened.bad("must be " + message + "; is " + BadInputException.quote(namespace));
        }
        return opened;
    }

    /** Moves into the root element of any XML file. */
    static XmlFile openRoot(final InputFile text) throws IOException {
        final XmlFile opened = new XmlFile(text.name());
        opened.start(text.reader(), 0, false);
        opened.nextChild();
        opened.documentDepth = 1;
        return opened;
    }

    private void start(final Reader text, final int blanks, final boolean declared) throws IOException {
        if (declared && text.skip(blanks) != blanks) { // XML allows nothing before its declaration, but editors add blank lines
            throw new BadInputException(file + ": cannot be read");
        }
        try {
            xml = parser(new Metered(text));
        } catch (final XMLStreamException e) {
            throw refusal(e);
        }
    }

    /**
     * Charset in the declaration of a file whose first bytes are given as characters. The parser does not get the bytes themselves,
     * because it replaces invalid ones silently in most charsets.
     */
    static Charset declared(final String file, final String start) {
        try {
            return Charset
                .forName(Objects.requireNonNullElse(parser(new StringReader(start.stripLeading())).getCharacterEncodingScheme(), "UTF-8"));
        } catch (final XMLStreamException e) { // the parser of the whole file reports it
            return StandardCharsets.UTF_8;
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(file, 1, "the encoding " + BadInputException.quote(String.valueOf(e.getMessage()))
                + " is not known; correct the XML declaration");
        }
    }

    private static XMLStreamReader parser(final Reader text) throws XMLStreamException {
        final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        return factory.createXMLStreamReader(text);
    }

    /** Moves to the next child of the current element. Returns false, and leaves the element, if there is none. */
    public boolean nextChild() {
        while (true) {
            final int event = next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
            if (event == XMLStreamConstants.END_ELEMENT) {
                if (depth < documentDepth) {
                    requireEnd();
                }
                return false;
            }
        }
    }

    private void requireEnd() {
        for (int event = next(); event != XMLStreamConstants.END_DOCUMENT; event = next()) {
            if (event == XMLStreamConstants.START_ELEMENT && name().equals(DOCUMENT)) {
                throw bad("a second " + DOCUMENT + " begins here; save each in a file of its own");
            }
        }
    }

    /** Name of the child to which the cursor has moved, without its namespace. */
    public String name() {
        return xml.getLocalName();
    }

    /** Line of the cursor, from 1. */
    public long line() {
        return xml == null ? 1 : Math.max(1, xml.getLocation().getLineNumber());
    }

    /** Passes over the current child. */
    public void skip() {
        final int own = depth;
        while (depth >= own) {
            next();
        }
    }

    /** Reads the current child into memory. */
    public XmlElement element() {
        return element(0);
    }

    /** As {@link #element()}, with room for more elements than the limit. */
    XmlElement element(final int more) {
        recordCharacters = 0;
        recordElements = -more;
        return read();
    }

    private XmlElement read() {
        final String name = name();
        final long line = line();
        final Map<String, String> attributes = xml.getAttributeCount() == 0 ? Map.of() : new HashMap<>();
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i).strip());
            recordCharacters += xml.getAttributeValue(i).length() + 1;
        }
        recordElements++;
        final List<XmlElement> children = new ArrayList<>();
        final StringBuilder text = new StringBuilder();
        for (int event = next(); event != XMLStreamConstants.END_ELEMENT; event = next()) {
            if (event == XMLStreamConstants.START_ELEMENT) {
                children.add(read());
            } else if ((event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) && children.isEmpty()) {
                text.append(xml.getTextCharacters(), xml.getTextStart(), xml.getTextLength());
                recordCharacters += xml.getTextLength();
            }
            if (text.length() > InputLimits.CELL_CHARACTERS || recordCharacters > InputLimits.LINE_CHARACTERS
                || recordElements > InputLimits.XML_NAMES) {
                throw beyond(String.format(Locale.ROOT, "%,d characters in a text, or %,d characters and %,d elements in a record",
                    InputLimits.CELL_CHARACTERS, InputLimits.LINE_CHARACTERS, InputLimits.XML_NAMES));
            }
        }
        return new XmlElement(file, name, line, attributes, children,
            "preserve".equals(attributes.get("space")) ? text.toString() : text.toString().strip());
    }

    /** Creates the exception for a fault at the cursor. */
    public BadInputException bad(final String what) {
        return new BadInputException(file, line(), what);
    }

    private BadInputException beyond(final String limit) {
        return bad("is beyond the limit of " + limit + "; check that this is the right file");
    }

    private int next() {
        final int event;
        try {
            event = xml.next();
        } catch (final XMLStreamException e) {
            throw refusal(e);
        } catch (final MissingResourceException e) { // the JDK lacks the text of some faults within a DOCTYPE
            throw doctype();
        }
        pending = 0;
        switch (event) {
            case XMLStreamConstants.START_ELEMENT -> onStart();
            case XMLStreamConstants.END_ELEMENT -> depth--;
            case XMLStreamConstants.PROCESSING_INSTRUCTION -> note(xml.getPITarget());
            case XMLStreamConstants.DTD -> throw doctype();
            default -> {
                // Nothing else has a name or changes the depth.
            }
        }
        return event;
    }

    private BadInputException doctype() {
        return bad("has a DOCTYPE, which no ISO 20022 message has; check that this is the right file");
    }

    private void onStart() {
        if (++depth > InputLimits.DEPTH) {
            throw beyond(InputLimits.DEPTH + " levels of elements");
        }
        note(xml.getPrefix(), xml.getLocalName());
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            note(xml.getAttributePrefix(i), xml.getAttributeLocalName(i));
        }
        for (int i = 0; i < xml.getNamespaceCount(); i++) {
            note(xml.getNamespacePrefix(i), xml.getNamespaceURI(i));
        }
    }

    private void note(final String prefix, final String name) {
        note(prefix == null || prefix.isEmpty() ? name : prefix + ':' + name);
    }

    /** The parser keeps every name that it has seen. */
    private void note(final String name) {
        if (names.add(name) && names.size() > InputLimits.XML_NAMES) {
            throw beyond(String.format(Locale.ROOT, "%,d different names", InputLimits.XML_NAMES));
        }
    }

    private BadInputException refusal(final XMLStreamException fault) {
        final String message = String.valueOf(fault.getMessage());
        return new BadInputException(file, fault.getLocation() == null ? line() : Math.max(1, fault.getLocation().getLineNumber()),
            "is incomplete or not valid XML; download it again (" + message.substring(message.indexOf('\n') + 1).replace("Message: ", "")
                + ")");
    }

    /** Ends the reading when one tag or comment is too long. */
    private final class Metered extends Reader {
        private final Reader text;

        Metered(final Reader text) {
            this.text = text;
        }

        @Override
        public int read(final char[] target, final int offset, final int length) throws IOException {
            if (pending > InputLimits.LINE_CHARACTERS) {
                throw beyond(String.format(Locale.ROOT, "%,d characters in a tag or comment", InputLimits.LINE_CHARACTERS));
            }
            final int read = text.read(target, offset, length);
            pending += read;
            return read;
        }

        @Override
        public void close() {
            // The caller closes the file.
        }
    }
}
