package dev.muster.manager.control.payload;

import dev.muster.api.Config;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateConfigResponse;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetConfigResponse;
import dev.muster.api.Kind;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListConfigsResponse;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveConfigResponse;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateConfigResponse;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.object.ObjectKey;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Configs: files for containers that may be read back. */
public final class Configs {
    /**
     * The limit for the data in one list: a response with hundreds of one-megabyte configs is too large for clients.
     */
    private static final long MAX_LISTED_BYTES = 16L * 1024 * 1024;

    private final Transactions transactions;
    private final PayloadCalls<Config> calls;

    public Configs(Transactions transactions, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.calls = new PayloadCalls<>(Config.class, Kind.KIND_CONFIG, transactions, clock, random);
    }

    public CreateConfigResponse create(CreateConfigRequest request) {
        return CreateConfigResponse.newBuilder()
                .setConfig(calls.create(request.getSpec()))
                .build();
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
        var filters = Filters.of(request.getFiltersList(), PayloadCalls.FILTERS);
        var response = ListConfigsResponse.newBuilder();
        var state = transactions.read();
        for (var config : state.configs().values()) {
            if (calls.isListed(config, filters, request.getEarlier())) {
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
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        var updated = calls.reportingTo(report)
                .update(request.getId(), request.getVersion(), request.getSpec(), request.getReplace());
        return UpdateConfigResponse.newBuilder()
                .setConfig(updated.object())
                .putAllServices(updated.services())
                .addAllConsequences(report.consequences())
                .addAllWarnings(report.warnings())
                .addAllWarnings(updated.warnings())
                .build();
    }

    public RemoveConfigResponse remove(RemoveConfigRequest request) {
        calls.remove(request.getId());
        return RemoveConfigResponse.getDefaultInstance();
    }
}
