package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Task;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.query.SlotNames;
import java.util.ArrayList;
import java.util.List;

/**
 * The page of a path in a task's container. It loads the directory or file afterwards. Pure.
 *
 * @param path absolute
 */
public record TaskFilesView(Summary summary, String task, String name, String path, int page) implements PageView {
    private static final int TYPE_SHIFT = 12;

    /** The letters of ls for the types of stat(2), by their number. */
    private static final String TYPES = "?pc?d?b?-?l?s???";

    /** A name with the address of its page. */
    public record Link(String name, String address) {}

    public static TaskFilesView of(PageModel model, Task task, Query query) {
        String name = SlotNames.of(model.state(), task);
        String path = query.values().getOrDefault("path", "");
        return new TaskFilesView(
                new Summary(
                        Mark.NEUTRAL,
                        "Files of " + name,
                        "As its container sees them. The audit log records each directory and file that you open.",
                        "Files of " + name),
                task.getId(),
                name,
                path.startsWith("/") ? path : "/" + path,
                query.page());
    }

    /** Where the page gets its content. */
    public String part() {
        return "/task/" + task + "/file?path=" + encoded(path) + "&page=" + page;
    }

    /** The directories below the root that lead to the path, and the path itself. */
    public List<Link> trail() {
        var trail = new ArrayList<Link>();
        var above = new StringBuilder();
        for (String step : path.split("/", -1)) {
            if (!step.isEmpty()) {
                trail.add(new Link(
                        step, address(task, above.append('/').append(step).toString())));
            }
        }
        return trail;
    }

    public static String address(String task, String path) {
        return "/tasks/" + task + "/files?path=" + encoded(path);
    }

    public static String address(TaskFileRequest directory, TaskFile.Entry entry) {
        return address(directory.getTaskId(), directory.getPath().replaceFirst("/+$", "") + "/" + entry.getName());
    }

    public static String download(TaskFileRequest file) {
        return "/task/" + file.getTaskId() + "/download?path=" + encoded(file.getPath());
    }

    /** The command that copies the file. */
    public static String command(TaskFileRequest file) {
        String source = file.getTaskId() + ":" + file.getPath();
        return "muster cp -L " + (source.matches("[\\w:./-]+") ? source : "'" + source.replace("'", "'\\''") + "'")
                + " .";
    }

    /** As ls writes it: {@code drwxr-xr-x}. */
    public static String mode(TaskFile.Entry entry) {
        int mode = entry.getMode();
        var text = new StringBuilder().append(TYPES.charAt((mode >> TYPE_SHIFT) & 0xf));
        for (int who = 2; who >= 0; who--) {
            int bits = mode >> (3 * who);
            boolean special = (mode & (01000 << who)) != 0;
            String letters = !special ? "-x" : who == 0 ? "Tt" : "Ss";
            text.append((bits & 4) == 0 ? '-' : 'r')
                    .append((bits & 2) == 0 ? '-' : 'w')
                    .append(letters.charAt(bits & 1));
        }
        return text.toString();
    }

    private static String encoded(String path) {
        return Query.encoded(path).replace("%2F", "/");
    }
}
