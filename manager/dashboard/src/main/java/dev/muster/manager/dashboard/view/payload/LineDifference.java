package dev.muster.manager.dashboard.view.payload;

import java.util.ArrayList;
import java.util.List;

/** The differences between two texts, line by line, with some lines around each change. Pure. */
public final class LineDifference {
    private static final int AROUND = 3;

    /** The maximum size of the table that finds common lines. Larger texts are shown as completely replaced. */
    private static final long MAX_CELLS = 1_000_000;

    /** The kind of change to a line. */
    public enum Change {
        SAME,
        ADDED,
        REMOVED,
        /** Some lines that have not changed are left out here. */
        GAP
    }

    public record Line(Change change, String text) {}

    private LineDifference() {}

    /** Empty if nothing has changed. */
    public static List<Line> between(String before, String after) {
        List<Line> all = all(before.lines().toList(), after.lines().toList());
        return all.stream().allMatch(line -> line.change() == Change.SAME) ? List.of() : near(all);
    }

    private static List<Line> all(List<String> before, List<String> after) {
        int start = 0;
        while (start < Math.min(before.size(), after.size())
                && before.get(start).equals(after.get(start))) {
            start++;
        }
        int end = 0;
        while (end < Math.min(before.size(), after.size()) - start
                && before.get(before.size() - 1 - end).equals(after.get(after.size() - 1 - end))) {
            end++;
        }
        var lines = new ArrayList<Line>();
        after.subList(0, start).forEach(text -> lines.add(new Line(Change.SAME, text)));
        lines.addAll(changed(before.subList(start, before.size() - end), after.subList(start, after.size() - end)));
        after.subList(after.size() - end, after.size()).forEach(text -> lines.add(new Line(Change.SAME, text)));
        return lines;
    }

    private static List<Line> changed(List<String> before, List<String> after) {
        var lines = new ArrayList<Line>();
        int[][] common = (long) before.size() * after.size() > MAX_CELLS ? new int[0][0] : common(before, after);
        int old = 0;
        int now = 0;
        while (old < before.size() || now < after.size()) {
            boolean both = old < before.size() && now < after.size();
            if (both && common.length > 0 && before.get(old).equals(after.get(now))) {
                lines.add(new Line(Change.SAME, after.get(now)));
                old++;
                now++;
            } else if (old < before.size()
                    && (!both || common.length == 0 || common[old + 1][now] >= common[old][now + 1])) {
                lines.add(new Line(Change.REMOVED, before.get(old++)));
            } else {
                lines.add(new Line(Change.ADDED, after.get(now++)));
            }
        }
        return lines;
    }

    /** For each pair of positions, the number of lines that the remainders of both texts have in common. */
    private static int[][] common(List<String> before, List<String> after) {
        int[][] common = new int[before.size() + 1][after.size() + 1];
        for (int old = before.size() - 1; old >= 0; old--) {
            for (int now = after.size() - 1; now >= 0; now--) {
                common[old][now] = before.get(old).equals(after.get(now))
                        ? common[old + 1][now + 1] + 1
                        : Math.max(common[old + 1][now], common[old][now + 1]);
            }
        }
        return common;
    }

    private static List<Line> near(List<Line> all) {
        var near = new ArrayList<Line>();
        for (int i = 0; i < all.size(); i++) {
            boolean isNear = all.subList(Math.max(0, i - AROUND), Math.min(all.size(), i + AROUND + 1)).stream()
                    .anyMatch(line -> line.change() != Change.SAME);
            if (isNear) {
                near.add(all.get(i));
            } else if (near.isEmpty() || near.getLast().change() != Change.GAP) {
                near.add(new Line(Change.GAP, ""));
            }
        }
        return near;
    }
}
