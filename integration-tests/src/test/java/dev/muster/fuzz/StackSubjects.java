package dev.muster.fuzz;

import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.document.EnvLines;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.load.StackLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;

/** Stack files, with the variables and env files that they refer to. */
final class StackSubjects {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("A", "1", "TAG", "1.27", "EMPTY", "", "HOME", "/home/u");

    /** A few bytes can publish all ports, or repeat a long value with aliases. */
    private static final long STACK_BYTES = 256 << 20;

    private static final String[] EXAMPLES = {"""
        x-common: &common {image: "nginx:${TAG:-latest}", init: true}
        services: {web: {<<: *common, tty: false}, b: {<<: [*common, {user: "1"}], command: echo "a b" 'c' $$HOME}}
        """, """
            version: "3.13"
            services:
              web:
                image: nginx
                ports: ["80:80", "8000-8002:90-92/udp", {target: 3, published: 4, mode: host}]
                environment: {A: "${A}", B: , C: 3}
            """, """
                services:
                  web: {image: a, networks: {front: {aliases: [x, y]}, default: null}, secrets: [s1, {source: s1, mode: 0400}]}
                networks: {front: {driver: overlay, ipam: {config: [{subnet: 10.9.0.0/24}]}, labels: [a=b]}}
                secrets: {s1: {file: ./s1}}
                """, """
                    services:
                      db:
                        image: postgres
                        env_file: [a.env]
                        healthcheck: {test: curl x, interval: 90s, timeout: 1500ms, retries: 3, start_period: 1h}
                        volumes: [data:/data:ro, ~/x:/y:rshared, {type: tmpfs, target: /t, tmpfs: {size: 1000}}]
                    volumes: {data: {driver_opts: {type: nfs, o: "addr=1.2.3.4"}}}
                    """, """
                        services:
                          a: {image: b, ulimits: {nproc: 65535, nofile: {soft: 20000, hard: 40000}}, stop_grace_period: 1m30s}
                          c: {extends: {service: a}, depends_on: {a: {condition: service_healthy}}, configs: [c1], sysctls: {a.b: 1}}
                        configs: {c1: {file: ./c1, template_driver: golang}}
                        """, """
                        services:
                          a:
                            image: b
                            deploy:
                              replicas: 2
                              resources: {limits: {cpus: '0.5', memory: 512M}}
                              placement: {constraints: [node.role == worker], preferences: [{spread: node.labels.a}]}
                              update_config: {parallelism: 0, delay: 5s, max_failure_ratio: 0.3, order: start-first}
                              restart_policy: {condition: on-failure, max_attempts: 3, window: 10s}
                            logging: {driver: json-file, options: {max-size: 10m, max-file: 3}}
                        """};

    private StackSubjects() {}

    static List<Subject> all() {
        return List.of(
                Subject.of("stack", StackSubjects::accepts, EXAMPLES).allocating(STACK_BYTES, 20_000),
                Subject.of(
                        "env",
                        StackSubjects::env,
                        "# c\nA=1\nB\n C=a b=c\r\nlong.name_1='x'\n",
                        "export A=1\n\ufeffB=\u00a0\nC: d\n"));
    }

    private static StackFiles files(String text) {
        return new StackFiles(
                List.of(new StackLoader.Source("stack.yml", text)), "/stack", ENVIRONMENT, StackSubjects::file);
    }

    private static byte[] file(String path, int most) throws NoSuchFileException {
        return switch (path) {
            case "/stack/a.env" -> "A=2\nB\n".getBytes(StandardCharsets.UTF_8);
            case "/stack/s1", "/stack/c1" -> "content".getBytes(StandardCharsets.UTF_8);
            default -> throw new NoSuchFileException(path);
        };
    }

    /** What can be converted can also be printed in its long form, and the printed file means the same. Its paths are absolute. */
    private static boolean accepts(String text) {
        return switch (files(text).specs("s")) {
            case StackResult.Invalid invalid -> told(invalid.problems());
            case StackResult.Rendered _ -> throw new AssertionError();
            case StackResult.Parsed parsed -> {
                switch (files(text).config(true)) {
                    case StackResult.Rendered(String yaml, var warnings, var refused) -> {
                        boolean same = files(yaml).specs("s") instanceof StackResult.Parsed again
                                && again.specs()
                                        .equals(parsed.specs().toBuilder()
                                                .clearRelativeBinds()
                                                .build());
                        boolean warned = warnings.stream().anyMatch(warning -> warning.contains("a single $"));
                        if (!(same || warned)) {
                            throw new AssertionError("is printed as another stack: " + yaml + refused);
                        }
                    }
                    case StackResult unprintable -> throw new AssertionError(unprintable.toString());
                }
                yield true;
            }
        };
    }

    private static boolean env(String text) {
        var problems = new Problems();
        EnvLines.read("a.env", text.getBytes(StandardCharsets.UTF_8), problems, new Problems());
        return problems.none() || told(problems.all());
    }

    private static boolean told(List<Problem> problems) {
        if (problems.isEmpty()
                || problems.stream().anyMatch(problem -> problem.message().isBlank())) {
            throw new AssertionError("refuses without saying why: " + problems);
        }
        return false;
    }
}
