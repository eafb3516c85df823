package dev.muster.cli.swarm;

import dev.muster.api.ClusterSpec;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.value.ExternalCaOption;

/** {@code --external-ca}, the same for {@code swarm init}, {@code swarm update} and {@code swarm ca}. */
final class ExternalCaFlag {

    private ExternalCaFlag() {}

    static Flags addTo(Flags flags) {
        return flags.list(
                "external-ca",
                "external-ca",
                "External certificate authorities: protocol=cfssl,url=URL[,cacert=FILE]",
                ExternalCaOption::parse);
    }

    /**
     * Replaces the external authorities, if the flag is given.
     *
     * @param certificatePem the certificate for authorities that name no file; empty means the cluster's root
     */
    static void apply(Arguments flags, ClusterSpec.Builder spec, String certificatePem) {
        if (!flags.has("external-ca")) {
            return;
        }
        spec.clearExternalCas();
        for (String text : flags.list("external-ca")) {
            ExternalCaOption option = ExternalCaOption.parse(text);
            spec.addExternalCas(option.message(
                    option.certificateFile().isEmpty() ? certificatePem : PemFile.read(option.certificateFile())));
        }
    }
}
