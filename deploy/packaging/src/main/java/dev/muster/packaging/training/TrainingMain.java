package dev.muster.packaging.training;

import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.cli.Muster;
import dev.muster.cli.console.Console;
import dev.muster.cli.console.Console.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Runs typical commands. The JVM's flags say where the training results are written. */
public final class TrainingMain {

    /** The commands that people and scripts run most. A start pays only for those classes of the cache that it uses. */
    private static final String LINES = """
        --help
        version
        service ls
        service ls --format {{.Name}}
        service ps web
        service inspect web
        service create --detach --name web --replicas 2 --publish 80:80 --env A=1 --limit-memory 64m busybox
        service update --detach --env-add A=1 web
        node ls
        stack services s
        stack deploy --compose-file - s
        inspect --format {{.Spec.Name}} web
        ps
        """;

    /** The standard input of each command. */
    private static final String STACK = """
        services:
          web:
            image: "busybox:${TAG:-1}"
            command: sleep 1
            environment: {A: 1}
            ports: ["80:80"]
            volumes: [data:/data]
            networks: [back]
            depends_on: [db]
            healthcheck: {test: [CMD, "true"], interval: 1s}
            deploy:
              replicas: 2
              placement: {constraints: [node.role == worker]}
              resources: {limits: {cpus: "0.5", memory: 64m}}
              update_config: {order: start-first}
              restart_policy: {condition: any}
          db: {image: busybox}
        networks: {back: {}}
        volumes: {data: {}}
        """;

    private TrainingMain() {}

    public static void main(String[] arguments) throws IOException {
        Set<String> seen = new HashSet<>();
        Stream.of(Service.newBuilder(), Task.newBuilder(), Node.newBuilder()).forEach(kind -> loadClasses(kind, seen));
        Path directory = Files.createTempDirectory("muster-training");
        Path socket = directory.resolve("s");
        try (SampleDaemon _ = SampleDaemon.listen(socket)) {
            for (String line : LINES.lines().toList()) {
                expect(0, List.of(line.split(" ", -1)), directory, socket);
            }
            expect(1, List.of("version"), directory, directory.resolve("none"));
        } finally {
            Files.deleteIfExists(socket);
            Files.delete(directory);
        }
    }

    /** Loads the classes that read a message and all messages in it: real answers have more fields than the samples. */
    private static void loadClasses(Message.Builder message, Set<String> seen) {
        if (seen.add(message.getDescriptorForType().getFullName())) {
            for (var field : message.getDescriptorForType().getFields()) {
                if (field.getJavaType() == JavaType.MESSAGE && !field.isMapField()) {
                    loadClasses(message.newBuilderForField(field), seen);
                }
            }
        }
    }

    /** Checks the exit status: a command that ends unexpectedly would train the wrong code. */
    private static void expect(int status, List<String> line, Path directory, Path socket) {
        int ended = run(line, directory, socket);
        if (ended != status) {
            throw new IllegalStateException("muster " + String.join(" ", line) + " ended with status " + ended);
        }
    }

    private static int run(List<String> line, Path directory, Path socket) {
        Map<String, String> environment = new HashMap<>();
        environment.put("MUSTER_HOST", "unix://" + socket);
        environment.put("HOME", directory.toString());
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return Muster.run(
                line,
                new Console(
                        nowhere,
                        nowhere,
                        new ByteArrayInputStream(STACK.getBytes(StandardCharsets.UTF_8)),
                        Terminal.NONE,
                        environment,
                        directory,
                        InstantSource.system(),
                        System::nanoTime));
    }
}
