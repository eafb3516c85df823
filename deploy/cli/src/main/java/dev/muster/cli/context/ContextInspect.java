package dev.muster.cli.context;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Inspection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code muster context inspect}: shows what is stored and where. Never shows a key. */
final class ContextInspect {

    private static final String IN_MEMORY = "<IN MEMORY>";

    private ContextInspect() {}

    static void run(Invocation invocation) {
        List<String> named = invocation.operands();
        List<String> names = named.isEmpty() ? List.of(ContextCommands.current(invocation)) : named;
        Inspection.print(
                invocation,
                invocation.text("format"),
                names,
                name -> new Inspection.Found("context", Json.compact(document(invocation, name))));
    }

    private static Map<String, Object> document(Invocation invocation, String name) {
        var store = new ContextStore(invocation.console());
        boolean stored = !name.equals(ContextStore.DEFAULT);
        Context context = stored ? store.get(name) : ContextCommands.ofThisHost(invocation);
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("Name", name);
        document.put("Metadata", Map.of());
        document.putAll(context.document());
        List<String> files = List.copyOf(context.files().keySet());
        document.put("TLSMaterial", files.isEmpty() ? Map.of() : Map.of("docker", files));
        Map<String, Object> storage = new LinkedHashMap<>();
        storage.put("MetadataPath", stored ? store.meta(name).toString() : IN_MEMORY);
        storage.put("TLSPath", stored ? store.tls(name).toString() : IN_MEMORY);
        document.put("Storage", storage);
        return document;
    }
}
