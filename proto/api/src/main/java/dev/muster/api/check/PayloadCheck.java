package dev.muster.api.check;

import com.google.protobuf.ByteString;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Driver;
import dev.muster.api.Names;
import dev.muster.api.SecretSpec;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.template.PayloadTemplates;

/** Checks that secrets and configs have in common: names, sizes and templates. Pure. */
public final class PayloadCheck {
    /** 500 KiB, as in swarm. */
    static final int MAX_SECRET_BYTES = 512_000;

    /** 1000 KiB, as in swarm. */
    static final int MAX_CONFIG_BYTES = 1_024_000;

    private PayloadCheck() {}

    public static void secret(SecretSpec spec) {
        name(spec.getAnnotations().getName());
        if (spec.hasDriver()) {
            if (spec.getDriver().getName().isEmpty()) {
                throw SpecFailure.invalid("secret driver must have a name");
            }
            throw SpecFailure.notYet("secret drivers");
        }
        template("secret", spec.getTemplating(), spec.getData());
        if (spec.getData().isEmpty() || spec.getData().size() >= MAX_SECRET_BYTES) {
            throw SpecFailure.invalid("secret data must be larger than 0 and less than " + MAX_SECRET_BYTES + " bytes");
        }
    }

    public static void config(ConfigSpec spec) {
        name(spec.getAnnotations().getName());
        template("config", spec.getTemplating(), spec.getData());
        if (spec.getData().isEmpty() || spec.getData().size() >= MAX_CONFIG_BYTES) {
            throw SpecFailure.invalid("config data must be larger than 0 and less than " + MAX_CONFIG_BYTES + " bytes");
        }
    }

    private static void name(String name) {
        Names.problemOfSecret(name).ifPresent(problem -> {
            throw SpecFailure.invalid(problem);
        });
    }

    /** The template's lookups are checked later, when a service uses it. */
    private static void template(String kind, Driver templating, ByteString data) {
        if (!templating.getName().isEmpty() && !templating.getName().equals(PayloadTemplates.GO)) {
            throw SpecFailure.invalid("template driver \"" + templating.getName() + "\" is unknown: only "
                    + PayloadTemplates.GO + " is available");
        }
        try {
            PayloadTemplates.check(templating, data);
        } catch (TemplateFailure e) {
            throw SpecFailure.invalid("invalid " + kind + ": " + e.getMessage());
        }
    }
}
