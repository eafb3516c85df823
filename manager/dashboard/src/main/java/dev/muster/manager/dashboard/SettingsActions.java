package dev.muster.manager.dashboard;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.ExternalCa;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.form.Sizes;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.settings.SettingsForm;
import dev.muster.manager.dashboard.view.settings.SpecForms;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.route.ExternalAccount;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.stack.grammar.GoDuration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The forms for what {@code swarm update} sets. Each changes only its own settings. One request. */
record SettingsActions(Calls calls) {

    static void addTo(Actions actions) {
        var update = ControlCalls.updateCluster().rule();
        actions.of(SettingsActions::new, "")
                .add("settings", update, SettingsActions::general)
                .add("certificates", update, SettingsActions::certificates)
                .add("route-settings", update, SettingsActions::routes)
                .add("notifications", update, SettingsActions::webhook)
                .add("email-receiver", update, SettingsActions::email)
                .add("receivers", update, SettingsActions::receivers)
                .add("heartbeat-url", update, SettingsActions::heartbeat)
                .add("test-notification", update.recording(Recorded.REQUEST), (own, _) -> own.test());
    }

    /** A form of one group of settings, and the cluster as it is now. */
    private record Edit(Form form, Cluster cluster, Function<ClusterSpec, SettingsForm> fields) {
        ClusterSpec.Builder spec() {
            return cluster.getSpec().toBuilder();
        }

        SettingsForm before() {
            return fields.apply(cluster.getSpec());
        }

        String text(String name) {
            return form.text(name).strip().replace("\r", "");
        }

        List<String> lines(String name) {
            return text(name)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        }

        /** Parses a field, and names it if it is wrong. */
        <T> T parsed(String name, Function<String, T> parser) {
            try {
                return parser.apply(text(name));
            } catch (SyntaxFailure failure) {
                var entry = before().entries().stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElseThrow();
                throw new HttpFailure(
                        400, "“" + entry.label() + "”: " + before().withLabels(String.valueOf(failure.getMessage())));
            }
        }
    }

    private Cluster cluster() {
        var request = GetClusterRequest.newBuilder().setWithoutTokens(true).build();
        return calls.call(ControlCalls.getCluster(), request).getCluster();
    }

    private Edit edit(Form form, Function<ClusterSpec, SettingsForm> fields) {
        var edit = new Edit(form, cluster(), fields);
        if (form.has("shown") && !form.text("shown").equals(edit.before().fingerprint())) {
            throw Form.changed();
        }
        return edit;
    }

    private Outcome certificates(Form form) {
        var edit = edit(form, SpecForms::certificates);
        var spec = edit.spec();
        var acme = spec.getRoutesBuilder().getAcmeBuilder();
        var dns = SettingSecret.of(calls, form, "acme-dns-secret", "dns", acme.getDnsSecret());
        var eab = SettingSecret.of(calls, form, "acme-eab-secret", "eab", acme.getEabSecret());
        if (eab.isTyped()) {
            var _ = edit.parsed("eab", _ -> ExternalAccount.of(eab.wanted()));
        }
        if (!edit.text("acme-root").equals(edit.before().values().get("acme-root"))) {
            acme.setRootPem(edit.text("acme-root").isEmpty() ? "" : edit.text("acme-root") + "\n");
        }
        acme.setEmail(edit.text("acme-email"))
                .setUrl(edit.text("acme-url"))
                .setDnsProvider(edit.text("acme-dns"))
                .setDnsSecret(dns.name())
                .setEabSecret(eab.name());
        return save(edit, spec.build(), "the settings for certificates", List.of(dns, eab));
    }

    private Outcome routes(Form form) {
        var edit = edit(form, SpecForms::routes);
        var spec = edit.spec();
        for (var constraint : edit.lines("route-constraint")) {
            ConstraintSyntax.problem(constraint).ifPresent(problem -> {
                throw new HttpFailure(400, edit.before().withLabels("--route-constraint: ") + problem);
            });
        }
        spec.getRoutesBuilder()
                .setHttpPort(edit.parsed("http", SettingsActions::port))
                .setHttpsPort(edit.parsed("https", SettingsActions::port))
                .setDashboard(edit.text("dashboard-name"))
                .setMaxHeaderBytes(edit.parsed(
                        "route-max-header-size", text -> text.isEmpty() ? 0L : Sizes.parse(text, 16 << 10, "k")))
                .clearConstraints()
                .addAllConstraints(edit.lines("route-constraint"))
                .clearProxyProtocol()
                .addAllProxyProtocol(edit.lines("route-proxy-protocol"))
                .clearTrustedProxies()
                .addAllTrustedProxies(edit.lines("route-trusted-proxy"));
        return save(edit, spec.build(), "the settings for routes", List.of());
    }

    private Outcome webhook(Form form) {
        return receiver(form, forms -> checked(forms.webhook(), "Webhook URL"));
    }

    private Outcome email(Form form) {
        return receiver(form, ReceiverForms::email);
    }

    private Outcome receiver(Form form, Function<ReceiverForms, SettingSecret> read) {
        var edit = edit(form, SpecForms::receivers);
        var names = ClusterSettings.receivers(edit.cluster().getSpec());
        var secret = read.apply(new ReceiverForms(calls, form, names));
        var all = Stream.concat(names.stream(), Stream.of(secret.name()))
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(","));
        return save(edit, edit.spec().setNotifySecret(all).build(), "the receivers of notifications", List.of(secret));
    }

    /** Sets the whole list, which is how a receiver is removed and how that is undone. */
    private Outcome receivers(Form form) {
        var edit = edit(form, SpecForms::receivers);
        var spec = edit.spec().setNotifySecret(edit.text("notify"));
        return save(edit, spec.build(), "the receivers of notifications", List.of());
    }

    private Outcome heartbeat(Form form) {
        var edit = edit(form, SpecForms::heartbeat);
        var secret = urlSecret(edit);
        return save(
                edit,
                edit.spec().setNotifyHeartbeatSecret(secret.name()).build(),
                "the settings for the heartbeat",
                List.of(secret));
    }

    /** Reads a form with two fields: a URL, and the name of its secret. */
    private SettingSecret urlSecret(Edit edit) {
        var url = edit.before().entries().getFirst();
        var name = edit.before().entries().getLast();
        if (edit.text(name.name()).contains("/")) {
            // The plan would show it, and it is a password.
            throw new HttpFailure(400, "“" + name.label() + "” takes a name. Put the URL into “" + url.label() + "”.");
        }
        return checked(SettingSecret.of(calls, edit.form(), name.name(), url.name(), name.value()), url.label());
    }

    private static SettingSecret checked(SettingSecret url, String label) {
        if (url.isTyped() && Webhooks.problem(url.wanted()).isPresent()) {
            throw new HttpFailure(400, "“" + label + "” needs one https:// or http:// URL, without a login.");
        }
        return url;
    }

    private Outcome test() {
        try {
            calls.testNotification();
        } catch (ControlFailure failure) {
            throw new ControlFailure(failure.code(), Words.capitalized(failure.text()));
        }
        var cluster = cluster();
        boolean failed = !ReceiverHealth.of(cluster).isEmpty();
        return new Done("The test message was delivered to " + Words.list(ClusterSettings.receivers(cluster.getSpec()))
                + "." + (failed ? " The leader retries the waiting messages within 5 minutes." : ""));
    }

    /** Autolock is left to the command: a new key ends all sessions, also the one that would have to show it. */
    private Outcome general(Form form) {
        var edit = edit(form, SpecForms::general);
        var before = edit.cluster().getSpec();
        if (form.has("autolock") && !before.getAutolock()) {
            throw new HttpFailure(
                    400, "To lock the managers, run `muster swarm update --autolock`, which prints the unlock key.");
        }
        var spec = edit.spec()
                .setTaskHistoryLimit(edit.parsed("history", text -> text.equals("-1") ? -1L : count(text)))
                .setHeartbeatPeriod(Durations.of(edit.parsed("heartbeat", GoDuration::parse)))
                .setNodeCertExpiry(Durations.of(edit.parsed("expiry", GoDuration::parse)))
                .setSnapshotInterval(edit.parsed("interval", SettingsActions::count))
                .setKeepOldSnapshots(edit.parsed("snapshots", SettingsActions::count))
                .clearExternalCas();
        form.optional("cluster").ifPresent(name -> ClusterName.set(spec, name));
        edit.lines("authorities").forEach(url -> spec.addExternalCas(authority(before, url)));
        return save(edit, spec.build(), "the general settings", List.of());
    }

    /** An authority that is already configured keeps its other settings. */
    private static ExternalCa authority(ClusterSpec before, String url) {
        return before.getExternalCasList().stream()
                .filter(known -> known.getUrl().equals(url))
                .findFirst()
                .orElseGet(() ->
                        ExternalCa.newBuilder().setProtocol("cfssl").setUrl(url).build());
    }

    private Outcome save(Edit edit, ClusterSpec spec, String subject, List<SettingSecret> secrets) {
        var typed = secrets.stream().filter(SettingSecret::isTyped).toList();
        var after = edit.fields().apply(spec);
        var changes = edit.before().changes(after);
        if (changes.isEmpty() && typed.isEmpty()) {
            return Done.NO_CHANGE;
        }
        var effects = new SettingsEffects(calls, edit.cluster().getSpec(), spec).all();
        var plan = new SettingsPlan(
                "Change " + subject + "?",
                changes,
                Stream.concat(effects.stream(), typed.stream().map(SettingSecret::effect))
                        .distinct()
                        .toList(),
                Stream.concat(
                                typed.stream().map(SettingSecret::command),
                                Stream.of(edit.before().command(after)))
                        .collect(Collectors.joining("\n"))
                        .strip());
        return plan.confirm(edit.form(), () -> {
            try {
                SettingSecret.storeWith(calls, typed, () -> {
                    if (!changes.isEmpty()) {
                        update(edit, spec);
                    }
                });
            } catch (RpcFailure refusal) {
                throw new RpcFailure(refusal.code(), after.withLabels(refusal.text()));
            }
            var message = Words.capitalized(subject) + " are changed.";
            if (!typed.isEmpty()) {
                return new Done(message);
            }
            var back = FormFields.with(
                    edit.before().values(),
                    "shown",
                    edit.fields().apply(cluster().getSpec()).fingerprint());
            return new Done(message, "Undo", "/do/" + after.action(), back);
        });
    }

    private void update(Edit edit, ClusterSpec spec) {
        long version = edit.form().has("shown")
                ? edit.cluster().getMeta().getVersion()
                : edit.form().number("version");
        calls.call(
                ControlCalls.updateCluster(),
                UpdateClusterRequest.newBuilder()
                        .setVersion(version)
                        .setSpec(spec)
                        .build());
    }

    private static long count(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw new SyntaxFailure("expected a whole number");
        }
        return Long.parseLong(text);
    }

    /** 0 stands for the default. */
    private static int port(String text) {
        if (!text.matches("|[1-9][0-9]{0,4}")) {
            throw new SyntaxFailure("expected a port from 1 to 65535");
        }
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }
}
