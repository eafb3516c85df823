package dev.muster.manager.control.payload;

import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateConfigResponse;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetConfigResponse;
import dev.muster.api.Ids;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListConfigsResponse;
import dev.muster.api.Names;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveConfigResponse;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateConfigResponse;
import dev.muster.api.check.PayloadCheck;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ObjectKey;
import java.time.InstantSource;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Configs: files for containers that may be read back. */
public final class Configs {
    private static final Set<String> FILTERS = Set.of("id", "name", "names", "label");

    /**
     * The limit for the data in one list: a response with hundreds of one-megabyte configs is too large for clients.
     */
    private static final long MAX_LISTED_BYTES = 16L * 1024 * 1024;

    private final Transactions transactions;
    private final InstantSource clock;
    private final RandomGenerator random;

    public Configs(Transactions transactions, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.clock = clock;
        this.random = random;
    }

    public CreateConfigResponse create(CreateConfigRequest request) {
        var spec = request.getSpec();
        ControlFailure.check(() -> PayloadCheck.config(spec));
        var config = Config.newBuilder().setId(Ids.create(random)).setSpec(spec).build();
        var written = transactions.write("CreateConfig", Config.class, (state, changes) -> {
            var name = spec.getAnnotations().getName();
            state.configNamed(name).ifPresent(taken -> {
                throw ControlFailure.exists("config " + name + " already exists");
            });
            var created = PayloadVersions.created(state, new Payload(config));
            changes.create(created.object());
            return (Config) created.object();
        });
        return CreateConfigResponse.newBuilder().setConfig(stored(written)).build();
    }

    public GetConfigResponse get(GetConfigRequest request) {
        var state = transactions.read();
        var config = Lookup.config(state, request.getId());
        return GetConfigResponse.newBuilder()
                .setConfig(config)
                .setUsers(PayloadUse.users(state, ObjectKey.config(config.getId())))
                .build();
    }

    public ListConfigsResponse list(ListConfigsRequest request) {
        var filters = Filters.of(request.getFiltersList(), FILTERS);
        var response = ListConfigsResponse.newBuilder();
        var state = transactions.read();
        for (var config : state.configs().values()) {
            var annotations = config.getSpec().getAnnotations();
            boolean asked = request.getEarlier() || !Names.isEarlierVersion(annotations.getName());
            if (asked
                    && filters.prefix("id", config.getId())
                    && filters.namePrefix("name", annotations.getName())
                    && filters.exact("names", annotations.getName())
                    && filters.labels("label", annotations.getLabelsMap())) {
                response.addConfigs(config);
                response.putUsers(config.getId(), PayloadUse.users(state, ObjectKey.config(config.getId())));
            }
        }
        long bytes = response.getConfigsList().stream()
                .mapToLong(config -> config.getSpec().getData().size())
                .sum();
        if (bytes > MAX_LISTED_BYTES) {
            response.getConfigsBuilderList()
                    .forEach(config -> config.getSpecBuilder().clearData());
        }
        return response.build();
    }

    public UpdateConfigResponse update(UpdateConfigRequest request) {
        if (request.getReplace()) {
            return replace(request);
        }
        var written = transactions.write("UpdateConfig", Config.class, (state, changes) -> {
            var config = Lookup.config(state, request.getId());
            if (config.getMeta().getVersion() != request.getVersion()) {
                throw ControlFailure.outOfSequence();
            }
            requireOnlyLabels(config.getSpec(), request.getSpec());
            var relabelled = relabelled(config, request.getSpec());
            changes.update(relabelled);
            return relabelled;
        });
        return UpdateConfigResponse.newBuilder().setConfig(stored(written)).build();
    }

    private UpdateConfigResponse replace(UpdateConfigRequest request) {
        var id = Ids.create(random);
        var services = new TreeMap<String, String>();
        var written = transactions.write("UpdateConfig", Config.class, (state, changes) -> {
            var config = Lookup.config(state, request.getId());
            PayloadUse.requireNewest("config", config.getSpec().getAnnotations().getName());
            if (config.getMeta().getVersion() != request.getVersion()) {
                throw ControlFailure.outOfSequence();
            }
            var wanted = wanted(config.getSpec(), request.getSpec());
            ControlFailure.check(() -> PayloadCheck.config(wanted));
            var versions = new PayloadVersions(state, changes);
            var current = versions.put(
                    new Payload(config),
                    new Payload(Config.newBuilder().setId(id).setSpec(wanted).build()));
            versions.takeAlong(current);
            services.clear();
            services.putAll(versions.updateFollowers(clock.instant()));
            return (Config) current.object();
        });
        return UpdateConfigResponse.newBuilder()
                .setConfig(stored(written))
                .putAllServices(services)
                .build();
    }

    /** Data and templating that the request omits stay unchanged. */
    private static ConfigSpec wanted(ConfigSpec stored, ConfigSpec said) {
        var wanted = stored.toBuilder();
        wanted.getAnnotationsBuilder()
                .clearLabels()
                .putAllLabels(said.getAnnotations().getLabelsMap());
        if (!said.getData().isEmpty()) {
            wanted.setData(said.getData());
        }
        if (said.hasTemplating()) {
            wanted.setTemplating(said.getTemplating());
        }
        return wanted.build();
    }

    public RemoveConfigResponse remove(RemoveConfigRequest request) {
        transactions.commit("RemoveConfig", (state, changes) -> {
            var config = Lookup.config(state, request.getId());
            PayloadUse.requireNone(state, new Payload(config), Set.of());
            changes.delete(config);
            return config.getId();
        });
        return RemoveConfigResponse.getDefaultInstance();
    }

    /** Omitted data counts as unchanged. */
    static void requireOnlyLabels(ConfigSpec stored, ConfigSpec wanted) {
        if (!wanted.getAnnotations()
                        .getName()
                        .equalsIgnoreCase(stored.getAnnotations().getName())
                || (!wanted.getData().isEmpty() && !wanted.getData().equals(stored.getData()))
                || (wanted.hasTemplating() && !wanted.getTemplating().equals(stored.getTemplating()))) {
            throw ControlFailure.invalid("only updates to Labels are allowed");
        }
    }

    static Config relabelled(Config config, ConfigSpec wanted) {
        var relabelled = config.toBuilder();
        relabelled
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .clearLabels()
                .putAllLabels(wanted.getAnnotations().getLabelsMap());
        return relabelled.build();
    }

    /** The config as currently stored, or as it was written if it has been removed since. */
    private Config stored(Config written) {
        return transactions.afterwards().config(written.getId()).orElse(written);
    }
}
