# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs a class a second time if unsteady.txt names all of its failures. Needs $deploy and $results; sourced after junit.sh.

unsteady_list=$deploy/lib/test/unsteady.txt
max_unsteady=3

# unsteady_classes LIST OUTCOMES: the classes whose failures are all in the list, each with a tab and the cause.
unsteady_classes() {
    awk -v OFS='\t' '
        FILENAME == ARGV[1] { if (!/^#/ && split($0, field, / *[|] */) == 3) causes[field[1], field[2]] = field[3]; next }
        split($0, field, "\t") && field[1] == "failed" {
            cause = ""
            for (entry in causes) if (split(entry, key, SUBSEP) && key[1] == field[2] && index(field[5], key[2])) cause = causes[entry]
            if (cause == "") unknown[field[2]]; else known[field[2]] = cause
        }
        END { for (class in known) if (!(class in unknown)) print class, known[class] }' "$1" "$2"
}

# count_or_defer NAME MODULE TAGS: an unsteady class is left for repeat_unsteady_classes to count.
count_or_defer() {
    local outcomes=$results/$1/outcomes deferred=$results/$1/deferred class cause
    : >"$deferred"
    while IFS=$'\t' read -r class cause; do
        printf '\t%s\t\n' "$class" >>"$deferred"
        printf '%s: %s\n' "$class" "$cause" >>"$results/repeated"
        printf '%s %s %s %s %s\n' "$1" "$2" "$3" "$class" "$PATH" >>"$results/again"
    done < <(unsteady_classes "$unsteady_list" "$outcomes")
    count < <(grep -vFf "$deferred" "$outcomes")
}

# The second run counts.
repeat_unsteady_classes() {
    local name module tags class path
    while read -r -u 3 name module tags class path; do
        step "alone: $class"
        PATH=$path launch "$name-$class" "$module" "$tags" "$class" --fail-if-no-tests
        count <"$results/$name-$class/outcomes"
    done 3<"$results/again"
}

test_unsteady() {
    local report=$results/sample.xml list=$results/sample.txt entries class message
    step "only the listed failures are repeated"
    entries=$(grep -v '^#' "$unsteady_list" || true)
    if [ "$(wc -l <<<"$entries")" -le "$max_unsteady" ] && ! grep -vE '^$|^[A-Za-z0-9.]+( [|] [^| ][^|]*){2}$' <<<"$entries" >&2; then
        pass
    else
        fail "$unsteady_list may have $max_unsteady entries, each with a class, a text and a cause"
    fi
    printf '%s | no leader | a slow disk\n' Listed Both Other '#Comment' >"$list"
    while read -r class message; do
        printf '<testcase name="t" classname="dev.muster.%s" time="1">\n<failure message="%s">\n</testcase>\n' "$class" "$message"
    done >"$report" <<'END'
Listed still so after 60 s: no leader in [node-1]
Unlisted still so after 60 s: no leader in [node-1]
Other a write is lost
Both no leader
Both a stack trace in the log
END
    if [ "$(unsteady_classes "$list" <(outcomes "$report"))" = $'Listed\ta slow disk' ]; then pass; else fail "the choice of classes to repeat"; fi
}
