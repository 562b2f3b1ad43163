package io.suanpan.node.site;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.state.Lineage;
import io.suanpan.http.ChangeResource;
import io.suanpan.text.JsonBytes;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resource {@code /v1/cluster/site} of a member: GET shows its {@link SiteGuard}, and POST calls it. */
public final class SiteResource extends ChangeResource<Runnable> {
    /** Path of the resource. */
    public static final String PATH = "/v1/cluster/site";

    private static final Pattern CALL = Pattern
        .compile("(?:standby=([^&]{1,300})|takeover=([0-9]{1,19}))&identity=([0-9a-f]{16})&epoch=([0-9]{1,19})");
    private static final String FORGET = "forget=standbys";
    private static final String FORCED = FORGET + "&force=true";

    private final SiteGuard guard;
    private final int member;
    private final int members;

    /** Creates the resource of a member of a cluster of some size. */
    public SiteResource(final SiteGuard guard, final int member, final int members) {
        super("It is safe to ask again");
        this.guard = guard;
        this.member = member;
        this.members = members;
    }

    /** Path and query by which an operator lets a member forget its standbys. */
    public static String forget(final boolean forced) {
        return PATH + '?' + (forced ? FORCED : FORGET);
    }

    /** Path and query of the call of a standby with an address. */
    public static String standby(final String address, final Lineage books) {
        return call("standby=" + URLEncoder.encode(address, StandardCharsets.UTF_8), books);
    }

    /** Path and query of the call of a cluster that was promoted or restored at a time. */
    public static String successor(final long takeoverNs, final Lineage books) {
        return call("takeover=" + takeoverNs, books);
    }

    private static String call(final String caller, final Lineage books) {
        return PATH + '?' + caller + "&identity=" + books.identityText() + "&epoch=" + books.epoch();
    }

    @Override
    protected Runnable request(final String query) {
        if (FORGET.equals(query) || FORCED.equals(query)) {
            return () -> guard.forget(FORCED.equals(query));
        }
        final Matcher call = CALL.matcher(String.valueOf(query));
        final String standby = !call.matches() || call.group(1) == null ? null : URLDecoder.decode(call.group(1), StandardCharsets.UTF_8);
        if (!call.matches() || (standby != null && !standby.matches("[!-~]+"))) {
            throw new IllegalArgumentException("query: must be " + FORGET + ", with or without &force=true");
        }
        final long identity = HexFormat.fromHexDigitsToLong(call.group(3));
        final long epoch = Long.parseLong(call.group(4));
        final long takeoverNs = standby == null ? Long.parseLong(call.group(2)) : 0;
        return standby == null ? () -> guard.onSuccessor(identity, takeoverNs, epoch) : () -> guard.onStandby(standby, identity, epoch);
    }

    @Override
    protected Act actFor(final Runnable request) {
        return null;
    }

    @Override
    protected String change(final Runnable request) {
        request.run();
        return "noted";
    }

    @Override
    protected void write(final JsonBytes json) {
        final SiteView view = guard.view();
        json.name("member").plain(member).name("members").plain(members).name("state").text(view.state().name().toLowerCase(Locale.ROOT))
            .name("standbys").startArray();
        view.standbys().forEach(json::escaped);
        json.endArray().name("silent").startArray();
        guard.silent().forEach(json::escaped);
        json.endArray();
    }
}
