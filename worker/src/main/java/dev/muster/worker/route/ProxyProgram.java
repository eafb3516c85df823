package dev.muster.worker.route;

import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * The file from which HAProxy is started.
 *
 * @param stamp changes when the file is replaced; empty if there is none
 */
record ProxyProgram(String stamp, Optional<Tool.Installed> installed) {
    static final ProxyProgram NONE = new ProxyProgram("", Optional.empty());

    /** The program that is installed now. It is run, for its version, only if it is another file than this one. */
    ProxyProgram current(SearchPath path) {
        var now = path.find(Tool.HAPROXY.program()).map(ProxyProgram::stampOf).orElse("");
        return now.equals(stamp) ? this : new ProxyProgram(now, Tool.HAPROXY.find(path));
    }

    private static String stampOf(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime();
        } catch (IOException _) {
            return "";
        }
    }

    /** @throws IOException if it is missing or too old */
    Path file() throws IOException {
        var problem = Tool.HAPROXY.problem(installed);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return installed.orElseThrow().file();
    }

    /** Over HTTP/2, version 2.6 ends an answer that its task has broken off like a complete one. No setting changes that. */
    boolean resetsCutAnswers() {
        return installed.filter(found -> found.isAtLeast("3.0")).isPresent();
    }
}
