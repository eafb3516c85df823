package dev.muster.manager.dashboard;

import dev.muster.http.Exchange;
import dev.muster.manager.dashboard.view.LogSearch;
import dev.muster.rpc.UserRole;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The inputs of a page other than the cluster.
 *
 * @param path without a leading slash
 * @param query the query parameters
 * @param logs the query parameters of the logs page, where a name may occur several times
 */
record PageRequest(String path, UserRole role, SortedMap<String, String> query, LogSearch logs) {
    /** More parameters than any page uses. */
    private static final int MAX_PARAMETERS = 20;

    static PageRequest of(Exchange exchange, String path) {
        var query = new TreeMap<String, String>();
        exchange.queryNames().stream()
                .limit(MAX_PARAMETERS)
                .forEach(name -> query.put(name, exchange.query(name).orElse("")));
        return new PageRequest(path, exchange.caller().role(), query, LogSearch.of(exchange::queryAll));
    }

    /** The first part of the path. */
    String page() {
        return path.split("/", 2)[0];
    }

    /** The name of the page's object, if the page is about one object. */
    String name() {
        return path.substring(Math.min(path.length(), page().length() + 1));
    }

    /** A query parameter; empty if it is absent. */
    String text(String name) {
        return query.getOrDefault(name, "");
    }

    String filter() {
        return text("q");
    }

    /** The page number in a long list, starting at 1. */
    int number() {
        return text("page").matches("[0-9]{1,6}") ? Integer.parseInt(text("page")) : 1;
    }
}
