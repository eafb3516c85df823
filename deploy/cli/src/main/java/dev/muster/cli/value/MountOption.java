package dev.muster.cli.value;

import dev.muster.api.BindOptions;
import dev.muster.api.Mount;
import dev.muster.api.VolumeOptions;
import dev.muster.api.container.MountRules;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.grammar.BindRecursion;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;

/** {@code --mount type=volume,source=NAME,target=PATH,…}. An instance parses one value. */
public final class MountOption {

    private final Mount.Builder mount = Mount.newBuilder().setType(Mount.Type.VOLUME);

    private MountOption() {}

    public static Mount parse(String text) {
        var option = new MountOption();
        Csv.fields(text).forEach(option::put);
        return option.build();
    }

    private void put(Csv.Field field) {
        String value = field.value();
        if (!field.valued()) {
            switch (field.key()) {
                case "readonly", "ro" -> mount.setReadOnly(true);
                case "volume-nocopy" -> mount.getVolumeBuilder().setNoCopy(true);
                case "bind-nonrecursive" -> mount.getBindBuilder().setNonRecursive(true);
                default -> throw new SyntaxFailure("invalid field '" + field.key() + "' must be a key=value pair");
            }
            return;
        }
        switch (field.key()) {
            case "type" -> mount.setType(type(value));
            case "source", "src" -> mount.setSource(value);
            case "target", "destination", "dst" -> mount.setTarget(value);
            case "readonly", "ro" -> mount.setReadOnly(bool(field));
            case "consistency" -> mount.setConsistency(LetterCase.lower(value));
            case "image-subpath" -> mount.setImageSubpath(value);
            default -> putOption(field);
        }
    }

    private void putOption(Csv.Field field) {
        String key = field.key();
        if (key.startsWith("bind-")) {
            putBind(field, mount.getBindBuilder());
        } else if (key.startsWith("volume-")) {
            putVolume(field, mount.getVolumeBuilder());
        } else if (key.equals("tmpfs-size")) {
            mount.getTmpfsBuilder().setSizeBytes(size(field));
        } else if (key.equals("tmpfs-mode")) {
            if (!field.value().matches("[0-7]{1,5}")) {
                throw invalid(field);
            }
            mount.getTmpfsBuilder().setMode(Integer.parseInt(field.value(), 8));
        } else {
            throw new SyntaxFailure("unexpected key '" + key + "' in '" + key + "=" + field.value() + "'");
        }
    }

    private static void putBind(Csv.Field field, BindOptions.Builder bind) {
        switch (field.key()) {
            case "bind-propagation" -> {
                if (!MountRules.PROPAGATIONS.contains(LetterCase.lower(field.value()))) {
                    throw invalid(field);
                }
                bind.setPropagation(LetterCase.lower(field.value()));
            }
            case "bind-nonrecursive" -> bind.setNonRecursive(bool(field));
            case "bind-create-src" -> bind.setCreateMountpoint(bool(field));
            case "bind-recursive" -> recursion(field.value()).put(bind);
            default -> throw new SyntaxFailure("unexpected key '" + field.key() + "'");
        }
    }

    /** Also accepts a boolean, which is the option's older form in Docker. */
    private static BindRecursion recursion(String word) {
        return switch (word) {
            case "true", "1" -> BindRecursion.ENABLED;
            case "false", "0" -> BindRecursion.DISABLED;
            default ->
                Vocabulary.BIND_RECURSION
                        .find(word)
                        .orElseThrow(() -> new SyntaxFailure("invalid value for bind-recursive: " + word + " (must be "
                                + Vocabulary.BIND_RECURSION.choice() + ")"));
        };
    }

    private static void putVolume(Csv.Field field, VolumeOptions.Builder volume) {
        String value = field.value();
        int equals = value.indexOf('=');
        String key = equals < 0 ? value : value.substring(0, equals);
        String right = equals < 0 ? "" : value.substring(equals + 1);
        switch (field.key()) {
            case "volume-nocopy" -> volume.setNoCopy(bool(field));
            case "volume-subpath" -> volume.setSubpath(value);
            case "volume-label" -> volume.putLabels(key, right);
            case "volume-driver" -> volume.getDriverBuilder().setName(value);
            case "volume-opt" -> volume.getDriverBuilder().putOptions(key, right);
            default -> throw new SyntaxFailure("unexpected key '" + field.key() + "'");
        }
    }

    private static Mount.Type type(String word) {
        return Vocabulary.MOUNT_TYPE
                .find(word)
                .orElseThrow(() -> new SyntaxFailure(
                        "invalid mount type \"" + word + "\": expected " + Vocabulary.MOUNT_TYPE.choice()));
    }

    private static boolean bool(Csv.Field field) {
        return switch (field.value()) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw invalid(field);
        };
    }

    private static long size(Csv.Field field) {
        try {
            return ByteSize.parse(field.value());
        } catch (SyntaxFailure _) {
            throw invalid(field);
        }
    }

    private static SyntaxFailure invalid(Csv.Field field) {
        return new SyntaxFailure("invalid value for " + field.key() + ": " + field.value());
    }

    private Mount build() {
        if (mount.getTarget().isEmpty()) {
            throw new SyntaxFailure("target is required");
        }
        String type = LetterCase.lower(mount.getType().name());
        refuseMix("bind", mount.hasBind(), type, List.of("bind"));
        refuseMix("volume", mount.hasVolume(), type, List.of("volume", "cluster"));
        refuseMix("tmpfs", mount.hasTmpfs(), type, List.of("tmpfs"));
        refuseMix("image", !mount.getImageSubpath().isEmpty(), type, List.of("image"));
        return mount.build();
    }

    private static void refuseMix(String prefix, boolean given, String type, List<String> allowed) {
        if (given && !allowed.contains(type)) {
            throw new SyntaxFailure("cannot mix '" + prefix + "-*' options with mount type '" + type + "'");
        }
    }
}
