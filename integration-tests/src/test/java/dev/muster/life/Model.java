package dev.muster.life;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the events so far have asked of the cluster. Not thread-safe. */
final class Model {
    static final int MANAGERS = 3;
    static final int WORKER = 4;
    static final List<Integer> HOSTS = List.of(1, 2, 3, WORKER);
    static final int NO_HOST = 0;

    final Map<Service, Integer> replicas = new EnumMap<>(Map.of(Service.WEB, 2, Service.DB, 3));

    /** The variable VERSION of each service. */
    final Map<Service, Integer> versions = new EnumMap<>(Service.class);

    /** The services whose last update cannot work: their old tasks run on. */
    final Set<Service> failedUpdates = EnumSet.noneOf(Service.class);

    /** The services whose update may be under way, and may pause when an event ends one of its new tasks. */
    final Set<Service> updating = EnumSet.noneOf(Service.class);

    /** What the first task has written into each volume. */
    final Map<String, String> marks = new HashMap<>();

    String secret = "secret-0";
    String routeName = "web.routes.test";
    int drained = NO_HOST;
    int off = NO_HOST;

    int version(Service service) {
        return versions.getOrDefault(service, 0);
    }

    int desired(Service service) {
        return service == Service.EDGE ? activeHosts().size() : replicas.getOrDefault(service, 1);
    }

    List<Integer> poweredHosts() {
        return HOSTS.stream().filter(host -> host != off).toList();
    }

    List<Integer> activeHosts() {
        return poweredHosts().stream().filter(host -> host != drained).toList();
    }

    boolean allHostsActive() {
        return activeHosts().size() == HOSTS.size();
    }

    /** A manager that is on. */
    int manager() {
        return poweredHosts().getFirst();
    }
}
