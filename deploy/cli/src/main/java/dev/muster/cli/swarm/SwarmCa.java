package dev.muster.cli.swarm;

import com.google.protobuf.ByteString;
import dev.muster.api.ClusterSpec;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.RotationProgress;
import java.util.List;

/** {@code swarm ca}: shows the root certificate, and moves the cluster to another one. */
final class SwarmCa {

    /** The flags that need --rotate, in the order in which errors are reported. */
    private static final List<String> ROTATION_FLAGS =
            List.of("ca-cert", "ca-key", "cert-expiry", "external-ca", "detach", "quiet");

    private SwarmCa() {}

    static Flags flags() {
        return ExternalCaFlag.addTo(new Flags()
                .text("ca-cert", "pem-file", "", "File with the new root certificate (PEM)")
                .text("ca-key", "pem-file", "", "File with the key of the new root certificate (PEM)")
                .duration("cert-expiry", "2160h0m0s", "How long the nodes' certificates are valid")
                .bool("detach", 'd', "Return immediately: do not wait for the end of the rotation")
                .quiet("Do not show progress")
                .bool("rotate", "Replace the root certificate with a new one, or with the one in --ca-cert"));
    }

    static void run(Invocation invocation) {
        Arguments flags = invocation.arguments();
        if (!flags.is("rotate")) {
            for (String flag : ROTATION_FLAGS) {
                if (flags.has(flag)) {
                    throw new CommandFailure("`--" + flag + "` flag requires the `--rotate` flag to update the CA");
                }
            }
            show(invocation);
            return;
        }
        check(flags);
        ReadModifyWrite.make(() -> rotate(invocation));
        if (flags.is("detach")) {
            return;
        }
        RotationProgress.await(invocation, flags.is("quiet"));
        if (!flags.is("quiet")) {
            show(invocation);
        }
    }

    private static void check(Arguments flags) {
        if (flags.has("ca-cert") && !flags.has("ca-key") && !flags.has("external-ca")) {
            throw new CommandFailure(
                    "the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided as well");
        }
        if (flags.has("external-ca") && !flags.has("ca-cert")) {
            throw new CommandFailure("rotating to an external CA requires the `--ca-cert` flag to specify the external"
                    + " CA's cert - to add an external CA with the current root CA certificate, use the `muster swarm"
                    + " update` command instead");
        }
    }

    private static UpdateClusterResponse rotate(Invocation invocation) {
        Arguments flags = invocation.arguments();
        var cluster = Queries.cluster(invocation);
        ClusterSpec.Builder spec = cluster.getSpec().toBuilder();
        String certificate = flags.has("ca-cert") ? PemFile.read(flags.text("ca-cert")) : "";
        String key = flags.has("ca-key") ? PemFile.read(flags.text("ca-key")) : "";
        ClusterFlags.apply(flags, spec);
        ExternalCaFlag.apply(flags, spec, certificate);
        spec.setSigningCaCertificatePem(ByteString.copyFromUtf8(certificate))
                .setSigningCaKeyPem(ByteString.copyFromUtf8(key));
        if (certificate.isEmpty() && key.isEmpty()) {
            spec.setCaForceRotate(spec.getCaForceRotate() + 1);
        }
        return SwarmUpdate.send(
                invocation, cluster, UpdateClusterRequest.newBuilder().setSpec(spec));
    }

    private static void show(Invocation invocation) {
        String root = Queries.cluster(invocation)
                .getRootCa()
                .getCertificatePem()
                .toStringUtf8()
                .strip();
        if (root.isEmpty()) {
            throw new CommandFailure("no CA information available");
        }
        invocation.print(root);
    }
}
