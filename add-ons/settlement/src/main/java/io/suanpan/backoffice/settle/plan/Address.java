package io.suanpan.backoffice.settle.plan;

import io.suanpan.client.spool.Spool;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Postal address in a SEPA payment. All parts are empty if there is none.
 *
 * @param country two letters of ISO 3166
 */
public record Address(String street, String postcode, String town, String country) {
    public static final Address NONE = new Address("", "", "", "");
    static final List<String> PARTS = List.of("street", "postcode", "town", "country");

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    /** Reads the {@link #PARTS}; throws an {@link IllegalArgumentException} for a wrong one. */
    static Address of(final UnaryOperator<String> parts) {
        final Address address = new Address(Sepa.text("street", parts.apply("street"), 70),
            Sepa.text("postcode", parts.apply("postcode"), 16),
            Sepa.text("town", parts.apply("town"), 35), parts.apply("country").toUpperCase(Locale.ROOT));
        if (!address.equals(NONE) && (address.town.isEmpty() || !COUNTRIES.contains(address.country))) {
            throw new IllegalArgumentException("an address needs a town, and a country of two letters such as CH");
        }
        return address;
    }

    public static Address read(final Spool in) throws IOException {
        return new Address(in.text(), in.text(), in.text(), in.text());
    }

    public void write(final Spool out) throws IOException {
        out.add(street).add(postcode).add(town).add(country);
    }
}
