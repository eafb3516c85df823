package dev.muster.guide;

import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The compose files of the guide, exactly as printed, and what its readers have beside them. Only images that the
 * test's registry does not have are replaced, by a second file: {@code NAME-images.yml} beside {@code NAME.yml}.
 */
final class ComposeFiles {
    private static final Path FILES = TestCluster.repository().resolve("stack-spec/src/test/resources/stacks");

    private static final String DOT_ENV = """
        DB_USER=postgres
        DB_NAME=shop
        DB_PASSWORD=pw-5521
        REDIS_PASSWORD=hush
        JWT_SECRET=jwt
        GRAFANA_PASSWORD=admin
        """;

    private static final String NGINX = """
        events {}
        http { server { listen PORT; location / { return 200 "nginx of the guide"; } } }
        """;

    /** The last stage fails, so a build must keep to the file's target. */
    private static final String BACKEND = """
        FROM myapi AS production
        COPY version /srv/
        FROM production AS development
        RUN false
        """;

    /** Two stages and a health check, with demo images as the bases. */
    private static final String FRONTEND = """
        FROM busybox:1.36 AS builder
        WORKDIR /app
        COPY *.txt ./
        RUN mkdir dist && tr a-z A-Z <page.txt >dist/index.html

        FROM nginx:alpine
        COPY --from=builder --chown=nginx:nginx /app/dist /usr/share/nginx/html
        HEALTHCHECK --interval=2s --timeout=20s --start-period=60s CMD wget -qO- 127.0.0.1 || exit 1
        """;

    /** Has each form that the guide's Dockerfile for Python has, with busybox in Python's place. */
    private static final String APP = """
        # Première étape
        FROM busybox:1.36 AS builder
        ENV FIRST=bu \\
            SECOND=ilt
        WORKDIR /build
        COPY page.txt .
        RUN mkdir -p /build/pages \\
            && echo $FIRST$SECOND | cmp - page.txt \\
            && tr a-z A-Z <page.txt >pages/index.html
        FROM busybox:1.36
        RUN echo web:x:999: >>/etc/group && echo web:x:999:999::/:/bin/false >>/etc/passwd
        WORKDIR /app
        COPY --from=builder /build/pages /pages
        RUN cp /pages/* .
        COPY --chown=web:web . .
        USER web
        HEALTHCHECK --interval=2s --timeout=20s --start-period=60s \\
            CMD sh -c "test -O page.txt && wget -qO- 'http://127.0.0.1:8000/'"
        EXPOSE 8000
        ENTRYPOINT ["httpd"]
        CMD ["-f", "-p", "8000"]
        """;

    private static final Map<String, String> IMAGES = Map.of(
            "three-tier",
            "{}\n",
            "monitoring",
            webServer("prometheus", 9090) + webServer("grafana", 3000) + webServer("node_exporter", 9100)
                    // Not each host has these directories.
                    + "cadvisor: {image: 'busybox:1.36', command: httpd -f -h /etc -p 8080,"
                    + " volumes: ['/tmp:/var/lib/docker:ro', '/tmp:/dev/disk:ro']}\n",
            "elk",
            webServer("elasticsearch", 9200) + webServer("logstash", 9600) + webServer("kibana", 5601),
            "registry",
            webServer("registry", 5000));

    private ComposeFiles() {}

    /** Writes them into a new directory, which all hosts see. */
    static Path write(TestCluster cluster) throws IOException {
        Path folder = Files.createTempDirectory(cluster.dir(), "compose");
        for (String path : List.of(
                "backend",
                "app",
                "frontend",
                "nginx/ssl",
                "nginx/logs",
                "auth",
                "ssl",
                "grafana/dashboards",
                "logstash/pipeline")) {
            Files.createDirectories(folder.resolve(path));
        }
        for (var images : IMAGES.entrySet()) {
            String name = images.getKey();
            Files.copy(FILES.resolve("guide-" + name + ".yml"), folder.resolve(name + ".yml"));
            Files.writeString(
                    folder.resolve(name + "-images.yml"),
                    "services:\n" + images.getValue().indent(2));
        }
        Files.writeString(folder.resolve("backend/Dockerfile"), BACKEND);
        Files.writeString(folder.resolve("backend/version"), "1\n");
        Files.writeString(folder.resolve("frontend/Dockerfile"), FRONTEND);
        Files.writeString(folder.resolve("frontend/page.txt"), "built\n");
        Files.writeString(folder.resolve("app/Dockerfile"), APP);
        Files.writeString(folder.resolve("app/page.txt"), "built\n");
        Files.writeString(folder.resolve(".env"), DOT_ENV);
        Files.writeString(folder.resolve("init.sql"), "select 1;\n");
        Files.writeString(folder.resolve("prometheus.yml"), "");
        Files.writeString(folder.resolve("nginx/nginx.conf"), NGINX.replace("PORT", "80"));
        Files.writeString(folder.resolve("nginx.conf"), NGINX.replace("PORT", "443"));
        return folder;
    }

    private static String webServer(String service, int port) {
        return service + ": {image: 'busybox:1.36', command: httpd -f -h /etc -p " + port + "}\n";
    }
}
