package io.suanpan.input.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Small part of an XML file, in memory. Names are without their namespace. A path is names with slashes between them. */
public final class XmlElement {
    private final String file;
    private final String name;
    private final long line;
    private final Map<String, String> attributes;
    private final List<XmlElement> children;
    private final String text;

    XmlElement(final String file, final String name, final long line, final Map<String, String> attributes,
        final List<XmlElement> children, final String text) {
        this.file = file;
        this.name = name;
        this.line = line;
        this.attributes = attributes;
        this.children = children;
        this.text = text;
    }

    public String name() {
        return name;
    }

    public long line() {
        return line;
    }

    /** Text of this element, without white space around it. */
    public String text() {
        return text;
    }

    /** Text of the first element at a path; empty = there is none. */
    public String text(final String path) {
        final XmlElement child = child(path);
        return child == null ? "" : child.text;
    }

    /** Value of an attribute; empty = there is none. */
    public String attribute(final String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    /** First element at a path; null = there is none. */
    public XmlElement child(final String path) {
        final int slash = path.indexOf('/');
        for (final XmlElement child : children(slash < 0 ? path : path.substring(0, slash))) {
            final XmlElement found = slash < 0 ? child : child.child(path.substring(slash + 1));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** First element at a path, which must be there. */
    public XmlElement required(final String path) {
        final XmlElement child = child(path);
        if (child == null) {
            throw new BadInputException(file, line, name + ": has no " + path);
        }
        return child;
    }

    /** Children with a name, in order. */
    public List<XmlElement> children(final String childName) {
        final List<XmlElement> named = new ArrayList<>();
        for (final XmlElement child : children) {
            if (child.name.equals(childName)) {
                named.add(child);
            }
        }
        return named;
    }

    /** Text as an amount without a sign, in units of {@code 10^-decimals}. */
    public long amount(final int decimals) {
        try {
            if (!text.chars().allMatch(c -> c == '.' || c == '+' || Character.isDigit(c))) {
                throw bad("must be a plain decimal number without a minus");
            }
            return AmountForm.POINT.parse(text.endsWith(".") ? text + "0" : text, decimals);
        } catch (final NumberFormatException e) {
            throw bad(e.getMessage());
        }
    }

    /** Text as a whole number without a sign. */
    public long count() {
        return amount(0);
    }

    /** Creates the exception for a fault of this element, with its place and text. */
    public BadInputException bad(final String what) {
        return new BadInputException(file, line, name + ": " + what + (text.isEmpty() ? "" : "; is " + BadInputException.quote(text)));
    }
}
