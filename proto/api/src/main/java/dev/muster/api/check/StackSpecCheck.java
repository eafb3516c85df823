package dev.muster.api.check;

import dev.muster.api.Annotations;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Names;
import dev.muster.api.NetworkSpec;
import dev.muster.api.SecretSpec;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Checks each object of a stack in isolation. Pure. */
public final class StackSpecCheck {
    private final List<SpecFailure> failures = new ArrayList<>();

    private StackSpecCheck() {}

    /** The first failure of each object. Its message names the object. */
    public static List<SpecFailure> failures(StackSpec stack) {
        var check = new StackSpecCheck();
        check.each("network", stack.getNetworksList(), NetworkSpec::getAnnotations, network -> {
            refuseDot(
                    network.getAnnotations(),
                    "set another one in the network's definition, as in \"name: my-network\"");
            NetworkSpecCheck.check(network);
        });
        check.each("secret", stack.getSecretsList(), SecretSpec::getAnnotations, PayloadCheck::secret);
        check.each("config", stack.getConfigsList(), ConfigSpec::getAnnotations, PayloadCheck::config);
        check.each("service", stack.getServicesList(), ServiceSpec::getAnnotations, service -> {
            refuseDot(
                    service.getAnnotations(),
                    "rename the service, and add its old name to the aliases in its networks");
            ServiceSpecCheck.check(service);
            ServiceSpecCheck.predefinedNetworks(service);
            ContainerSpecCheck.targets(service.getTask().getContainer());
        });
        return check.failures;
    }

    /** Compose takes such names, and swarm's message does not say what is wrong with them. */
    private static void refuseDot(Annotations object, String advice) {
        if (object.getName().contains(".")) {
            throw SpecFailure.invalid("name must be valid as a DNS name component, which has no dot: " + advice);
        }
    }

    private <T> void each(String kind, List<T> specs, Function<T, Annotations> annotations, Consumer<T> check) {
        var names = new HashSet<String>();
        for (var spec : specs) {
            var name = annotations.apply(spec).getName();
            if (!names.add(Names.key(name))) {
                failures.add(SpecFailure.invalid("the stack has two " + kind + "s named " + name));
            }
            try {
                check.accept(spec);
            } catch (SpecFailure e) {
                failures.add(new SpecFailure(e.code(), kind + " " + name + ": " + e.text()));
            }
        }
    }
}
