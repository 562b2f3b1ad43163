package io.suanpan.replication.driver;

import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.NameResolver;
import io.aeron.driver.NameResolverAgent;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolver that answers with the last address of a name while the name service fails. An election opens new channels, and each of them
 * resolves its names again. Thread-safe.
 */
final class LastAddresses implements NameResolverAgent {
    static final LastAddresses OF_THIS_PROCESS = new LastAddresses(DefaultNameResolver.INSTANCE);

    private static final Logger LOG = LoggerFactory.getLogger(LastAddresses.class);

    private final NameResolver service;
    private final Map<String, InetAddress> addresses = new ConcurrentHashMap<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    LastAddresses(final NameResolver service) {
        this.service = service;
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        final InetAddress found = service.resolve(name, uriParamName, isReResolution);
        if (found != null) {
            addresses.put(name, found);
            failing.remove(name);
            return found;
        }
        final InetAddress last = addresses.get(name);
        if (last != null && failing.add(name)) {
            LOG.warn("The name service does not know {} now. This node goes on with its last address, {}", name, last.getHostAddress());
        }
        return last;
    }
}
