package dev.muster.fuzz;

import static dev.muster.fuzz.Subject.refusing;
import static dev.muster.fuzz.Subject.writing;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DeviceRules;
import dev.muster.api.container.KernelRules;
import dev.muster.api.container.Signals;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.RouteSpec;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.log.KeySelection;
import dev.muster.api.log.LogSettings;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.value.DependencyOption;
import dev.muster.cli.value.ExternalCaOption;
import dev.muster.cli.value.FileOption;
import dev.muster.cli.value.MountOption;
import dev.muster.cli.value.NetworkOption;
import dev.muster.cli.value.PublishOption;
import dev.muster.host.DurationText;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.pki.JoinToken;
import dev.muster.pki.ManagerAddress;
import dev.muster.pki.UnlockKey;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.ExtraHost;
import dev.muster.stack.grammar.GoDuration;
import dev.muster.stack.grammar.NanoCpus;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.ShellWords;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The small grammars of single values, which users, stack files and API clients write. */
final class GrammarSubjects {
    private static final String DIGEST = "0123456789abcdef".repeat(4);

    /** A range of ports becomes one object for each. */
    private static final long ALL_PORTS = 32 << 20;

    private GrammarSubjects() {}

    static List<Subject> all() {
        return Stream.of(amounts(), names(), labels()).flatMap(List::stream).toList();
    }

    /** Amounts, and what stack files have in short forms. */
    private static List<Subject> amounts() {
        return List.of(
                Subject.of(
                        "duration",
                        writing(SyntaxFailure.class, GoDuration::parse, DurationText::compact),
                        "1h2m3.5s",
                        "300ms",
                        "-1.5h",
                        "10µs",
                        "5ns",
                        "0",
                        "+1m30s",
                        "2540400h10m10.000000000s"),
                Subject.of(
                        "size", refusing(SyntaxFailure.class, ByteSize::parse), "512m", "1.5gb", "64 MiB", "7", ".5k"),
                Subject.of(
                        "cpus",
                        writing(SyntaxFailure.class, NanoCpus::parse, NanoCpus::format),
                        "0.5",
                        "2",
                        ".25",
                        "-1.000000001"),
                Subject.of(
                        "route",
                        refusing(SyntaxFailure.class, RouteSpec::parse),
                        "shop.example.com",
                        "*.bücher.example/old,redirect=example.org:8443,tls=internal",
                        "a.test/api,port=8080,protocol=h2c,strip=true,weight=5,sticky=true,timeout=1m30s",
                        "a.test,tls=secret:pem,users=staff,allow=10.0.0.0/8,allow=2001:db8::1"),
                Subject.of(
                                "port",
                                refusing(SyntaxFailure.class, PortSpec::parse),
                                "80",
                                "8080:80/udp",
                                "127.0.0.1:53:53/udp",
                                "8000-8002:90-92",
                                "[::1]:1:1/sctp")
                        .allocating(ALL_PORTS, 1000),
                Subject.of("host", refusing(SyntaxFailure.class, ExtraHost::parse), "db:10.0.0.1", "db=[::1]"),
                Subject.of("words", refusing(SyntaxFailure.class, ShellWords::split), "echo \"a b\" 'c d' e\\ f", "a"));
    }

    /** The labels of releases, each on a service that it suits. */
    private static List<Subject> labels() {
        var web = ServiceSpec.newBuilder();
        web.getAnnotationsBuilder().putLabels("muster.route", "a.test").putLabels("muster.schedule", "@daily");
        var job = web.clone().setGlobalJob(GlobalJobMode.getDefaultInstance());
        return List.of(
                label(
                        CanarySpec.LABEL,
                        web,
                        "tasks=1",
                        "tasks=all,traffic=5%,promote=10m,keep=1h,errors=0.5%,preview=b.test"),
                label(AutoscaleSpec.LABEL, web, "max=20,cpu=1", "min=2,max=10,cpu=0.5,requests=200"),
                label(ScheduleOptions.LABEL, job, "late=90m", "zone=Europe/Berlin,overlap=replace,timeout=2h"));
    }

    private static Subject label(Label<?> label, ServiceSpec.Builder service, String... samples) {
        var spec = service.build();
        return Subject.of(
                label.key(),
                text -> label.problem(spec.toBuilder()
                                .mergeAnnotations(Annotations.newBuilder()
                                        .putLabels(label.key(), text)
                                        .build())
                                .build())
                        .isEmpty(),
                samples);
    }

    /** Parsers of names. */
    private static List<Subject> names() {
        return List.of(
                Subject.of(
                        "image",
                        writing(IllegalArgumentException.class, ImageReference::parse, ImageReference::toString),
                        "nginx",
                        "docker.io/library/nginx:1.27",
                        "registry.example.com:5000/a/b-c_d.e:v1@sha256:" + DIGEST,
                        "[::1]:5000/a",
                        "localhost/a__b"),
                Subject.of(
                        "constraint",
                        writing(IllegalArgumentException.class, Constraint::parse, Constraint::toString),
                        "node.labels.zone != east",
                        "node.role==manager",
                        "engine.labels.os == linux"),
                Subject.of(
                        "subnet", finding(Subnet::parse, Subnet::toString), "10.0.1.0/24", "0.0.0.0/0", "1.2.3.4/32"),
                Subject.of(
                        "device",
                        refusing(IllegalArgumentException.class, DeviceRules::parse),
                        "/dev/a",
                        "/dev/a:/dev/b:rw"),
                Subject.of(
                        "signal", refusing(IllegalArgumentException.class, Signals::number), "SIGTERM", "rtmin+3", "9"),
                Subject.of(
                        "sysctl",
                        text -> !KernelRules.problem(Map.of(text, "1")).isPresent(),
                        "net.core.somaxconn"),
                Subject.of("join-token", finding(JoinToken::parse, JoinToken::text), token()),
                Subject.of("unlock-key", finding(UnlockKey::parse, UnlockKey::text), key()),
                Subject.of(
                        "address",
                        writing(IllegalArgumentException.class, ManagerAddress::parse, ManagerAddress::text),
                        "10.0.0.1:2377",
                        "manager",
                        "[fe80::1]:2377"),
                Subject.of(
                        "log-options",
                        GrammarSubjects::logOptions,
                        "max-size=10m",
                        "max-file=3",
                        "labels-regex=^(a|b)+$",
                        "tag={{.Name}}"),
                options());
    }

    /** One parser for each option of {@code muster service create} that has fields. */
    private static Subject options() {
        Map<String, Function<String, ?>> parsers = Map.of(
                "publish", PublishOption::parse,
                "mount", MountOption::parse,
                "network", NetworkOption::parse,
                "secret", FileOption::parse,
                "depends-on", DependencyOption::parse,
                "external-ca", ExternalCaOption::parse);
        return Subject.of(
                        "options",
                        refusing(SyntaxFailure.class, text -> {
                            int blank = text.indexOf(' ');
                            var parser = parsers.get(text.substring(0, Math.max(0, blank)));
                            return parser == null ? text : parser.apply(text.substring(blank + 1));
                        }),
                        "publish 8000-8010:80-90/tcp",
                        "publish published=8080,target=80,protocol=udp,mode=host",
                        "mount"
                                + " type=volume,source=a,target=/a,readonly,volume-driver=local,volume-opt=o=addr=1.2.3.4,volume-label=a=b",
                        "mount type=tmpfs,dst=/t,tmpfs-size=64m,tmpfs-mode=1777",
                        "mount type=bind,src=/a,dst=/b,bind-propagation=rshared,\"consistency=cached\"",
                        "network name=a,alias=b,driver-opt=c=d",
                        "secret source=a,target=/b,uid=1,gid=2,mode=0400",
                        "depends-on db:healthy,optional,restart",
                        "external-ca protocol=cfssl,url=https://ca.example.com,a=b")
                .allocating(ALL_PORTS, 1000);
    }

    private static String token() {
        return new JoinToken("0a".repeat(25), "z1".repeat(12) + "3").text();
    }

    private static String key() {
        return new UnlockKey(ByteString.copyFrom(new byte[UnlockKey.BYTES])).text();
    }

    /** The property of a parser that returns an empty result for input that it refuses. */
    private static <T> Subject.Property finding(Function<String, Optional<T>> parser, Function<T, String> writer) {
        return writing(NoSuchElementException.class, text -> parser.apply(text).orElseThrow(), writer);
    }

    /** Understood, and then used as a node does; or refused with a reason. */
    private static boolean logOptions(String text) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            return false;
        }
        var options = Map.of(text.substring(0, equals), text.substring(equals + 1));
        var driver = LogSettings.DRIVERS.stream()
                .filter(text::startsWith)
                .findFirst()
                .orElse("");
        return switch (LogSettings.of(
                Driver.newBuilder().setName(driver).putAllOptions(options).build())) {
            case LogSettings.Discarded _ -> true;
            case LogSettings.Invalid(String problem) -> problem.isBlank();
            case LogSettings.InFiles file -> {
                try {
                    for (KeySelection keys : List.of(file.labels(), file.variables())) {
                        keys.includes("com.example.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa");
                    }
                } catch (IllegalArgumentException slow) {
                    yield Subject.refused(IllegalArgumentException.class, slow);
                }
                yield file.rotation().maxSizeBytes() >= 0;
            }
        };
    }
}
