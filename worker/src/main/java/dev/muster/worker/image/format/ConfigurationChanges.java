package dev.muster.worker.image.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.container.ExposedPorts;
import dev.muster.api.text.LetterCase;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies Dockerfile instructions that say how an image is run to the image's configuration. For one image and one
 * thread.
 */
public final class ConfigurationChanges {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The configuration's own fields: Env, Cmd and so on. */
    private final ObjectNode config;

    public ConfigurationChanges(ObjectNode config) {
        this.config = config;
    }

    /** Applies one instruction, such as {@code ENV DEBUG=true}. */
    public void apply(String instruction) {
        String[] words = instruction.strip().split("\\s+", 2);
        String value = words.length == 2 ? words[1].strip() : "";
        if (value.isEmpty()) {
            throw invalid(instruction, "it has no value");
        }
        switch (LetterCase.upper(words[0])) {
            case "CMD" -> command("Cmd", value);
            case "ENTRYPOINT" -> command("Entrypoint", value);
            case "ENV" -> pairs(instruction, value).forEach(pair -> variable(pair[0], pair[1]));
            case "LABEL" ->
                pairs(instruction, value)
                        .forEach(pair -> config.withObject("/Labels").put(pair[0], pair[1]));
            case "EXPOSE" -> words(instruction, value).forEach(port -> expose(instruction, port));
            case "VOLUME" ->
                list(instruction, value)
                        .forEach(path -> config.withObject("/Volumes").putObject(path));
            case "USER" -> config.put("User", value);
            case "WORKDIR" -> config.put("WorkingDir", directory(instruction, value));
            case "STOPSIGNAL" -> config.put("StopSignal", value);
            case "ONBUILD" -> config.withArray("/OnBuild").add(value);
            default -> throw invalid(instruction, words[0] + " is not a valid change command");
        }
    }

    private static ImageFailure invalid(String instruction, String reason) {
        return new ImageFailure(Kind.INVALID_REFERENCE, "invalid change \"" + instruction + "\": " + reason);
    }

    /** A JSON list is run directly; anything else is run by a shell. */
    private void command(String field, String value) {
        var command = config.putArray(field);
        List<String> exec = jsonList(value);
        if (exec.isEmpty()) {
            command.add("/bin/sh").add("-c").add(value);
        } else {
            exec.forEach(command::add);
        }
    }

    /** Empty if the value is not a JSON list. */
    private static List<String> jsonList(String value) {
        List<String> texts = new ArrayList<>();
        if (value.startsWith("[")) {
            try {
                for (JsonNode each : JSON.readTree(value)) {
                    if (!each.isTextual()) {
                        return List.of();
                    }
                    texts.add(each.asText());
                }
            } catch (JsonProcessingException e) {
                return List.of();
            }
        }
        return List.copyOf(texts);
    }

    private static List<String> list(String instruction, String value) {
        List<String> list = jsonList(value);
        return list.isEmpty() ? words(instruction, value) : list;
    }

    private void variable(String name, String value) {
        config.withArray("/Env")
                .removeIf(each -> each.asText().startsWith(name + "="))
                .add(name + "=" + value);
    }

    private void expose(String instruction, String port) {
        if (!port.matches("(?i)[0-9]{1,5}(-[0-9]{1,5})?(/(tcp|udp|sctp))?")) {
            throw invalid(instruction, port + " is not a port");
        }
        ExposedPorts.each(List.of(port)).forEach(config.withObject("/ExposedPorts")::putObject);
    }

    private String directory(String instruction, String value) {
        try {
            String before = config.path("WorkingDir").asText("");
            return Path.of(before.isEmpty() ? "/" : before)
                    .resolve(value)
                    .normalize()
                    .toString();
        } catch (InvalidPathException e) {
            throw invalid(instruction, "it is not a path");
        }
    }

    /** {@code NAME=VALUE}s, or one {@code NAME VALUE}. */
    private static List<String[]> pairs(String instruction, String value) {
        List<String> words = words(instruction, value);
        if (words.getFirst().indexOf('=') < 0) {
            String[] pair = value.split("\\s+", 2);
            if (pair.length < 2) {
                throw invalid(instruction, "it must be NAME=VALUE");
            }
            return List.of(new String[][] {pair});
        }
        List<String[]> pairs = new ArrayList<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw invalid(instruction, "\"" + word + "\" must be NAME=VALUE");
            }
            pairs.add(new String[] {word.substring(0, equals), word.substring(equals + 1)});
        }
        return List.copyOf(pairs);
    }

    /** Splits words as a shell does: quotes and backslashes preserve spaces. */
    private static List<String> words(String instruction, String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean inWord = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter == '\\' && quote != '\'' && i + 1 < text.length()) {
                word.append(text.charAt(++i));
                inWord = true;
            } else if (quote == 0 ? letter == '"' || letter == '\'' : letter == quote) {
                quote = quote == 0 ? letter : 0;
                inWord = true;
            } else if (quote == 0 && Character.isWhitespace(letter)) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
            } else {
                word.append(letter);
                inWord = true;
            }
        }
        if (quote != 0) {
            throw invalid(instruction, "a quote is not closed");
        }
        if (inWord) {
            words.add(word.toString());
        }
        return words;
    }
}
